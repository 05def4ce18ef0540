package io.etcdprobe.cli.check;

import io.etcdprobe.cli.common.Environment;
import io.etcdprobe.cli.common.StopSignals;
import io.etcdprobe.cli.common.Version;
import io.etcdprobe.cli.settings.DefaultDirectory;
import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.MachineChecklist;
import io.etcdprobe.core.check.Topic;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where.Role;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.DiskObserver;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.RecordedFinding;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.export.text.FindingImpactText;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.disk.DiskAdvice;
import io.etcdprobe.export.text.disk.LiveProgress;
import io.etcdprobe.export.text.watch.HistoryText;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.disk.DiskOptions;
import io.etcdprobe.fsync.disk.DiskRun;
import io.etcdprobe.fsync.host.HostStateReader;
import io.etcdprobe.fsync.host.facts.TargetInspector;
import io.etcdprobe.fsync.posix.Posix;
import io.etcdprobe.fsync.posix.Terminal;
import io.etcdprobe.watch.client.start.StoredMembers;
import io.etcdprobe.watch.discovery.LocalEtcd;
import io.etcdprobe.watch.trace.Input;
import io.etcdprobe.watch.trace.Inputs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks a machine on which no etcd runs. */
final class MachineCheck {
  private static final int PROGRESS_COLUMNS = 72;

  /** A volume with less free space is full. A failed write often leaves a few blocks. */
  private static final long FULL_BYTES = 1 << 20;

  private static final Input<DefaultDirectory> DIRECTORY =
      Input.of("directory to test", DefaultDirectory.class);

  private static final Input<DiskReport> DISK = Input.of("disk test", DiskReport.class);

  private static final Input<Boolean> SYNCHRONIZED = Input.of("clock synchronized", Boolean.class);

  private static final Input<HostReading.Volume> VOLUME =
      Input.of("volume", HostReading.Volume.class);

  private final Environment environment;

  private final Inputs inputs;

  MachineCheck(Environment environment) {
    this.environment = environment;
    inputs = environment.inputs();
  }

  /**
   * Runs the disk test in the directory that etcd would use for its data. Also reads the state of
   * the CPU and the clock.
   *
   * @param duration the limit for the disk test, or null for the default
   * @throws ProbeException if the directory cannot be measured
   */
  CheckReport run(@Nullable Duration duration, ElectionTiming timing) throws ProbeException {
    DefaultDirectory directory =
        inputs.read(DIRECTORY, () -> DefaultDirectory.find(environment.machine().finder()));
    DiskReport disk =
        inputs.<DiskReport, RuntimeException>request(
            DISK,
            () ->
                measure(
                    DiskOptions.usual(
                        directory.path(),
                        duration == null ? DiskOptions.DURATION : duration,
                        timing)));
    String subject =
        "No etcd found, so this machine was checked as a future member. " + directory.reason();
    return new MachineChecklist(disk, inputs.readOrNull(SYNCHRONIZED, Posix::clockSynchronized))
        .report(
            subject, new MachineChecklist.Footer(DiskAdvice.impact(disk), DiskAdvice.next(disk)));
  }

  private DiskReport measure(DiskOptions options) throws ProbeException {
    try (DiskRun run = DiskRun.open(options, Version.number())) {
      StopSignals.handle(run::stop, run::removeFiles);
      run.notices().forEach(notice -> environment.err().println("etcd-probe: " + notice));
      DiskReport report;
      try (LiveProgress progress =
          new LiveProgress(environment.err(), new Style(false, false, PROGRESS_COLUMNS))) {
        report = run.measure(Terminal.STDERR.interactive() ? progress : DiskObserver.NONE);
      }
      String left = run.removeFiles();
      if (left != null) {
        environment.err().println("etcd-probe: " + left);
      }
      return report;
    }
  }

  /**
   * Returns the report for a member whose process has exited. Writes nothing to that member's disk.
   *
   * @param others text that explains why the other members have no result
   * @param majority the members that are down, if that leaves no quorum; otherwise empty
   */
  CheckReport stopped(LocalEtcd etcd, String others, List<String> majority, Tool tool) {
    Instant now = environment.now();
    boolean alone = isAlone(etcd);
    List<CheckReport.Item> items = new ArrayList<>();
    items.add(
        new CheckReport.Item(
            Topic.QUORUM,
            Status.CRITICAL,
            alone
                ? "the cluster's only member is down"
                : "this node's member is down, and " + others));
    Path directory = etcd.usableWalDirectory();
    if (directory != null) {
      items.add(volume(directory));
    }
    Step why = Step.readLog("Find out why etcd exited", null);
    Step start = Step.start("If it should run, start it.", null);
    Step elsewhere = Step.check("Check the rest of the cluster", Role.ANOTHER_MEMBER);
    return new CheckReport(
        tool,
        now,
        Status.CRITICAL,
        majority.isEmpty()
            ? "etcd is not running on this node"
            : "No quorum: etcd is not running on " + WordList.of(majority),
        etcd.summary(),
        items,
        alone
            ? "All reads and writes fail, because the cluster has no other member."
            : majority.isEmpty()
                ? "The cluster is missing one member. If that leaves no quorum, all writes fail."
                : "All writes fail until a majority of the members runs.",
        alone ? List.of(why, start) : List.of(why, start, elsewhere),
        null,
        null);
  }

  /** A member that was removed from a cluster of two lists only the other one. */
  private boolean isAlone(LocalEtcd etcd) {
    List<MemberInfo> members = environment.machine().storedMembers(etcd);
    if (members.size() != 1) {
      return false;
    }
    StoredMembers.Owner owner = environment.machine().storedOwner(etcd);
    return owner == null || owner.id().equals(members.getFirst().id());
  }

  /**
   * Returns the report for a node on which etcd exits, and no data was found.
   *
   * @param blocked whether the storage has a fault, which can hide the data
   */
  static CheckReport neverStarted(Tool tool, Instant now, boolean blocked) {
    return new CheckReport(
        tool,
        now,
        Status.CRITICAL,
        "etcd does not start on this node",
        "Found an installed etcd that is not running"
            + (blocked ? "" : ". Its data, if any, is not in the usual place"),
        List.of(),
        "This node is not a working member of any cluster.",
        List.of(),
        null,
        null);
  }

  /** Returns the problems that a sidecar on this machine is recording, or null if it has none. */
  static @Nullable CheckReport recorded(History history, Tool tool) {
    List<Incident> open =
        Assessment.of(history.last(History.CONTINUED)).incidents().stream()
            .filter(each -> each.recorded() != null && !each.recorded().ended())
            .filter(each -> each.main().isPresent())
            .sorted(Incident.ORDER)
            .toList();
    if (open.isEmpty() || history.records().getLast().clusterId().isEmpty()) {
      return null;
    }
    RecordedFinding first = open.getFirst().main().orElseThrow();
    Finding main = first.finding();
    return new CheckReport(
        tool,
        history.time(),
        open.getFirst().status(),
        Headline.title(main) + ", according to the sidecar's history",
        "Found no etcd on this machine, but its sidecar recorded a problem %s ago"
            .formatted(LatencyText.span(Duration.between(first.to(), history.time()))),
        open.stream().map(each -> row(each, history.time())).toList(),
        FindingImpactText.of(main),
        List.of(
            Step.run("See the evidence and the timeline", "sudo etcd-probe explain -v"),
            Step.of(
                "To check the other members, pass their addresses with --endpoints. To check this"
                    + " machine as a future member, pass --history off.")),
        null,
        null);
  }

  private static CheckReport.Item row(Incident incident, Instant now) {
    RecordedFinding main = incident.main().orElseThrow();
    return new CheckReport.Item(
        Topic.of(main.finding().cause()),
        incident.status(),
        incident.member() + ": " + HistoryText.facts(main, now));
  }

  /** Reads the free space, because a full volume is a common reason for etcd to exit. */
  private CheckReport.Item volume(Path directory) {
    try {
      HostReading.Volume volume =
          inputs.<HostReading.Volume, RuntimeException>request(VOLUME, () -> read(directory));
      Long usable = volume.usableBytes();
      if (usable == null) {
        return new CheckReport.Item(Topic.FILESYSTEM, null, "it reports no size");
      }
      if (volume.provenFreeBytes() == null && usable >= TargetInspector.MIN_VOLUME_BYTES) {
        return new CheckReport.Item(
            Topic.FILESYSTEM, null, "the usage of its thin pool is not visible");
      }
      String text =
          volume.readOnly() ? "mounted read-only" : ValueText.bytes((double) usable) + " free";
      return new CheckReport.Item(
          Topic.FILESYSTEM,
          volume.readOnly() || usable < FULL_BYTES
              ? Status.CRITICAL
              : usable < TargetInspector.MIN_VOLUME_BYTES ? Status.WARNING : Status.OK,
          text);
    } catch (ProbeException unreadable) {
      return new CheckReport.Item(
          Topic.FILESYSTEM, null, "cannot be read: " + unreadable.getMessage());
    }
  }

  private static HostReading.Volume read(Path directory) throws ProbeException {
    try {
      return new HostStateReader(directory).read().volume();
    } catch (IOException unreadable) {
      throw new ProbeException(String.valueOf(unreadable.getMessage()), unreadable);
    }
  }
}
