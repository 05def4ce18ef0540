package io.etcdprobe.watch.engine;

import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.kernel.KernelLog;
import io.etcdprobe.watch.discovery.LocalMachine;
import io.etcdprobe.watch.kernel.KernelLines;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Adds the kernel's log to the local member's findings. It reads nothing while there are none. */
final class KernelWatch {

  private static final Duration EVERY = Duration.ofSeconds(10);

  private final LocalMachine machine;
  private final Installation installation;
  private Instant readAt = Instant.EPOCH;
  private @Nullable KernelLog log;

  KernelWatch(LocalMachine machine, Installation installation) {
    this.machine = machine;
    this.installation = installation;
  }

  WatchReport addTo(WatchReport report, String member) {
    Optional<Instant> since =
        report.findings().stream()
            .filter(each -> KernelLog.concerns(each, member))
            .map(Finding::since)
            .min(Comparator.naturalOrder());
    if (since.isEmpty()) {
      return report;
    }
    Instant now = report.time();
    if (Duration.between(readAt, now).abs().compareTo(EVERY) >= 0) {
      readAt = now;
      KernelLines lines = machine.kernelLog(since.get(), report, null, installation);
      log = lines == null ? null : lines.around(member, since.get(), now);
    }
    KernelLog read = log;
    return read == null
        ? report
        : report.withFindings(
            report.findings().stream().map(each -> read.addTo(each, now)).toList());
  }
}
