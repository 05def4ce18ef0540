package io.etcdprobe.watch.engine;

import io.etcdprobe.core.attribution.host.LoadCulprits;
import io.etcdprobe.core.attribution.host.Resource;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.LoadSource;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.StallPeriod;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.judge.RebuiltSteps;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.window.NodeSample;
import io.etcdprobe.core.watch.window.WatchReadings;
import io.etcdprobe.fsync.host.EtcdProcess;
import io.etcdprobe.fsync.host.usage.MemberUsers;
import io.etcdprobe.watch.discovery.LocalMachine;
import io.etcdprobe.watch.discovery.LocalMembers;
import io.etcdprobe.watch.trace.Input;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Completes a sidecar's report with our own steps, and with what only root can read on its node
 * (decision 0078). It watches the node for a moment only if a finding needs that.
 */
public final class NodeEvidence {
  private static final Input<NodeSample> SAMPLE = Input.of("sample of node", NodeSample.class);
  private static final Input<LoadCulprits> CULPRITS =
      Input.of("processes in sample", LoadCulprits.class);

  /** How long threads and processes are watched. The reasons need three readings, 250ms apart. */
  private static final Duration WATCH = Duration.ofMillis(800);

  /** How much longer the reads may take, which block if the volume hangs. */
  private static final Duration GRACE = Duration.ofMillis(400);

  /** The reasons whose step needs a value that only a sample of the stall itself can confirm. */
  private static final Set<WaitReason> CONFIRMED_BY_SAMPLE =
      Set.of(
          WaitReason.STOPPED,
          WaitReason.FROZEN_CGROUP,
          WaitReason.FROZEN_FILESYSTEM,
          WaitReason.SWAP,
          WaitReason.SLOW_LAYER,
          WaitReason.BLOCKED_LAYER);

  private final WatchReport report;
  private final String member;
  private final URI endpoint;
  private final boolean searches;
  private final boolean watches;

  private final List<ReadResult<HostReading>> host = new CopyOnWriteArrayList<>();
  private volatile List<WaitDetail> limits = List.of();

  /** Has read all processes twice; null until then. */
  private volatile @Nullable MemberUsers users;

  private NodeEvidence(WatchReport report, String member, URI endpoint) {
    this.report = report;
    this.member = member;
    this.endpoint = endpoint;
    searches = problems().anyMatch(this::needsProcesses);
    watches = searches || problems().anyMatch(this::needsThreads);
  }

  /**
   * Returns the report with its steps, reasons and culprits. This takes at most 1.2s.
   *
   * @param member the name of the member on this node
   * @param readings the readings behind the report, oldest first
   * @param endpoint the member's client URL, which must not come from the sidecar
   */
  public static WatchReport addTo(
      WatchReport report,
      String member,
      List<WatchReadings> readings,
      URI endpoint,
      LocalMachine machine)
      throws InterruptedException {
    if (report.findings().isEmpty()) {
      return report;
    }
    NodeEvidence node = new NodeEvidence(report, member, endpoint);
    WatchReport advised =
        RebuiltSteps.addTo(
            report, member, readings, machine.inputs().read(SAMPLE, () -> node.sample(machine)));
    return machine
        .inputs()
        .read(CULPRITS, () -> node.culprits(advised))
        .completing(report)
        .addTo(advised);
  }

  private Stream<Finding> problems() {
    return report.findings().stream()
        .filter(each -> each.member().equals(member) && each.severity() != Severity.INFO);
  }

  private boolean needsThreads(Finding finding) {
    StallReason reason = finding.reason();
    return RebuiltSteps.stallsNow(finding, report)
        && (reason == null
            || reason.kind() == WaitReason.DISK
            || CONFIRMED_BY_SAMPLE.contains(reason.kind()));
  }

  /** Even a process that the sidecar names must be seen by us, before a step may limit it. */
  private boolean needsProcesses(Finding finding) {
    if (Measure.FILL_BYTES_PER_SECOND.isIn(finding.evidence())) {
      return finding.contributors().isEmpty();
    }
    LoadSource culprit = finding.culprit();
    return RebuiltSteps.stallsNow(finding, report)
        && (finding.reason() == null || Resource.of(finding) != null)
        && (culprit == null || !culprit.rulesOutLoad());
  }

  @SuppressWarnings("NullAway") // It misses the @Nullable of the stopped member, a nested type.
  private NodeSample sample(LocalMachine machine) throws InterruptedException {
    try (LocalHost local = new LocalHost(endpoint)) {
      local.sampleThreadsWhile(_ -> watches);
      Thread reader = Thread.ofPlatform().daemon().name("node").start(() -> read(local.machine()));
      reader.join(watches ? WATCH.plus(GRACE) : GRACE);
      return new NodeSample(
          host,
          local.waits(),
          limits,
          report.findings().stream()
                  .anyMatch(each -> each.member().equals(member) && each.cause().endsProcess())
              ? machine.finder().stopped()
              : null);
    }
  }

  private void read(LocalHostPoller machine) {
    long end = System.nanoTime() + WATCH.toNanos();
    MemberUsers scanner = searches ? MemberUsers.scanningAlways() : null;
    HostReading first = look(machine, scanner);
    List<WaitDetail> named =
        report.findings().stream()
            .flatMap(each -> Stream.ofNullable(each.reason()))
            .flatMap(each -> Stream.ofNullable(each.detail()))
            .toList();
    EtcdProcess process = named.isEmpty() ? null : LocalMembers.serving(endpoint);
    if (process != null) {
      limits = process.limitsAt(named, first == null ? List.of() : first.stacks());
    }
    if (!watches || (first == null && LocalMembers.serving(endpoint) == null)) {
      return;
    }
    try {
      TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
    } catch (InterruptedException ended) {
      return;
    }
    if (look(machine, scanner) != null && first != null) {
      users = scanner;
    }
  }

  private @Nullable HostReading look(LocalHostPoller machine, @Nullable MemberUsers scanner) {
    ReadResult<HostReading> result = machine.look();
    host.add(result);
    HostReading reading = result.answer();
    if (reading != null && scanner != null) {
      scanner.look(reading, result.endNanos());
    }
    return reading;
  }

  /** Searches the time of the sample, for the stalls that go on. */
  private LoadCulprits culprits(WatchReport advised) {
    MemberUsers scanned = users;
    if (scanned == null) {
      return new LoadCulprits(member, List.of());
    }
    long end = host.getLast().endNanos();
    StallPeriod sampled =
        new StallPeriod(report.time().minusNanos(end - host.getFirst().endNanos()), report.time());
    List<Finding> now =
        advised.findings().stream()
            .map(
                each -> each.withLatestStall(RebuiltSteps.stallsNow(each, report) ? sampled : null))
            .toList();
    return scanned.search(advised.withFindings(now), member, end);
  }
}
