package io.etcdprobe.cli.sidecar;

import io.etcdprobe.core.common.storage.TargetWarning;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.ProbeState;
import io.etcdprobe.export.text.StepText;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Logs changes in the disk probe's state, and warnings about its volume. */
final class ProbeLog {

  private final NoticeLog log;
  private String state = "";
  private List<TargetWarning> warnings = List.of();

  ProbeLog(NoticeLog log) {
    this.log = log;
  }

  /**
   * Logs the changes since the last call.
   *
   * @param directory the probe directory, or null if there is no probe
   * @param host the latest metrics of this machine, or null if they could not be read
   */
  void update(@Nullable Path directory, DiskProbeReport probe, @Nullable HostReading host) {
    String now =
        probe.state().key().replace('-', ' ')
            + (probe.reason().isEmpty() ? "" : ": " + probe.reason());
    if (directory != null && probe.state() != ProbeState.STARTING && !now.equals(state)) {
      state = now;
      log.write("probe", "probe of " + directory + ": " + now);
    }
    if (host != null) {
      update(directory, host.volume().warnings());
    }
  }

  private void update(@Nullable Path directory, List<TargetWarning> now) {
    for (TargetWarning warning : now) {
      if (!warnings.contains(warning)) {
        log.write(
            "volume " + warning.code(),
            "volume of "
                + (directory == null ? "etcd" : directory)
                + ": "
                + StepText.line(warning.text(), warning.advice()));
      }
    }
    warnings = now;
  }
}
