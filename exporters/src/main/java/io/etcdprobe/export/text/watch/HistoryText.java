package io.etcdprobe.export.text.watch;

import io.etcdprobe.core.attribution.host.Resource;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.watch.history.RecordedFinding;
import io.etcdprobe.export.text.CulpritText;
import io.etcdprobe.export.text.WaitText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Describes the incidents in a sidecar's history. */
public final class HistoryText {

  /** Says why a member that was down gets no verdict. */
  public static final String CRASH_OR_RESTART =
      "the history cannot tell a crash from a planned restart";

  /** The step for a stall that is over and whose reason nobody measured. */
  public static final Step WATCH =
      Step.run(
          "To name the process behind it next time, leave this running", "sudo etcd-probe watch");

  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("MMM d", Locale.US).withZone(ZoneOffset.UTC);

  /** The times of a stall's start and end are uncertain by this much, because they are polled. */
  private static final Duration POLLING = Duration.ofSeconds(10);

  private HistoryText() {}

  /**
   * Returns the time, the length and the culprit of a finding. An example is {@code stalled for 25s
   * at 03:15:02 UTC, while dd (pod jobs/backup) wrote 28 MB/s}.
   */
  public static String facts(RecordedFinding recorded, Instant now) {
    Finding finding = recorded.finding();
    return when(recorded, now)
        + (finding.stallNanos() == 0 ? ": " + CulpritText.detail(finding) : load(finding));
  }

  /** Returns what was measured in an incident, and the process or the keys behind it. */
  public static String evidence(Finding main, List<RecordedFinding> all) {
    Finding named =
        all.stream()
            .map(RecordedFinding::finding)
            .filter(each ->
                main.cause() == Cause.ALARM
                    && each.cause() == Cause.QUOTA
                    && main.culprit() == null)
            .findFirst()
            .orElse(main);
    return (main.member().equals(Finding.CLUSTER) ? "Cluster" : main.member())
        + (main.stallNanos() > 0
            ? " stalled for " + LatencyText.of(main.stallNanos()) + load(main)
            : ": "
                + CulpritText.detail(
                    named.culprit() == null ? main : main.withCulprit(named.culprit())));
  }

  /** Returns the time and the length of a finding. */
  public static String when(RecordedFinding recorded, Instant now) {
    Duration length = Duration.between(recorded.from(), recorded.to());
    String at = time(recorded.from(), now);
    long stall = recorded.finding().stallNanos();
    if (stall == 0) {
      return "for %s from %s".formatted(LatencyText.span(length), at);
    }
    return length.minusNanos(stall).compareTo(POLLING) <= 0
        ? "stalled for " + LatencyText.of(stall) + " at " + at
        : "stalls of up to %s for %s from %s"
            .formatted(LatencyText.of(stall), LatencyText.span(length), at);
  }

  /** Returns the time of day in UTC, with the date if that is not today's. */
  public static String time(Instant time, Instant now) {
    return ValueText.time(time) + date(time, now);
  }

  private static String date(Instant time, Instant now) {
    return DATE.format(time).equals(DATE.format(now)) ? "" : " on " + DATE.format(time);
  }

  private static String load(@Nullable Finding finding) {
    String load = finding == null ? "" : CulpritText.mainLoad(finding);
    return load.isEmpty() ? "" : ", while " + load;
  }

  /** Returns a phrase such as {@code m1 rebooted, 48s, quorum kept, at 03:15:02 UTC}. */
  public static String restart(Restart restart, Instant now) {
    return restart.member() + " " + restart.text() + ", at " + time(restart.from(), now);
  }

  /**
   * Returns what keeps a problem that is over from coming back.
   *
   * @param local whether the finding's member runs on this machine
   */
  public static List<Step> next(Finding finding, boolean local) {
    StallReason reason = finding.reason();
    if (finding.cause() == Cause.ALARM) {
      return Measure.NOSPACE_ALARMS.isIn(finding.evidence())
          ? List.of(Step.run("See what fills the database", "sudo etcd-probe top"))
          : Cause.DATA_DIVERGED.advice(finding.member());
    }
    if (!finding.contributors().isEmpty() && finding.contributors().getFirst().identified()) {
      Contributor load = finding.contributors().getFirst();
      boolean disk =
          load.use() == Contributor.Use.DISK_WRITES || Resource.of(finding) == Resource.DISK;
      return Step.concat(
          List.of(
              Step.of(
                  "Limit %s, or move it to another %s."
                      .formatted(load.name(Step::name), disk ? "disk" : "node"))),
          Remedies.seePod("If the pod still exists, see what it is", load).stream().toList());
    }
    String owner = reason == null ? "" : new WaitText(reason).limitOwner();
    if (!owner.isEmpty()) {
      return List.of(Step.of(owner + ". Raise or remove it."));
    }
    if (finding.member().equals(Finding.CLUSTER)) {
      return List.of();
    }
    if (finding.cause().ofLink()) {
      return linkSteps(finding, local);
    }
    if (Measure.NODE_FROZEN_SECONDS.isIn(finding.evidence())) {
      return List.of(Remedies.FIND_PAUSE);
    }
    if (!local
        && reason == null
        && (finding.stallNanos() > 0 || finding.cause() != Cause.CPU_STARVED)) {
      return List.of(Step.check("Only its own node sees the reason", finding.member()));
    }
    String search =
        switch (reason == null ? null : reason.kind()) {
          case SLOW_LAYER, BLOCKED_LAYER ->
              "Find out why that layer held writes up, such as a snapshot, a scheduled RAID check"
                  + " or a failing disk.";
          case SWAP -> "Turn swap off, or set MemorySwapMax=0 in etcd's unit.";
          case STOPPED ->
              "Find what sent SIGSTOP to etcd at that time, such as a debugger or a script.";
          case FROZEN_FILESYSTEM ->
              "Find the job that froze the file system, such as a snapshot or a backup.";
          case FROZEN_CGROUP -> "Find what paused etcd's container or unit at that time.";
          case LOG_OUTPUT ->
              "Check the program that reads etcd's log, such as journald or the container runtime.";
          case null, default -> "";
        };
    if (!search.isEmpty()) {
      return List.of(Step.of(search));
    }
    boolean device =
        reason == null || reason.kind() == WaitReason.DEVICE || reason.kind() == WaitReason.DISK;
    return device && Resource.of(finding) == Resource.DISK
        ? List.of(measureDisk(finding.member()))
        : List.of();
  }

  /** A node records the state of its own interface, but cannot see that its port was blocked. */
  private static List<Step> linkSteps(Finding finding, boolean local) {
    List<Step> steps = new ArrayList<>(finding.cause().advice(finding.member()));
    steps.removeIf(step -> step.action() == Step.Action.CHECK);
    if (!local && finding.cause() != Cause.NOT_REACHABLE) {
      steps.add(Step.check("See what its own node recorded", finding.member()));
    }
    return steps;
  }

  private static Step measureDisk(String member) {
    return Step.run("Measure the disk at a quiet time", "sudo etcd-probe disk --no-burst")
        .on(member);
  }
}
