package io.etcdprobe.core.watch.history;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Impact;
import io.etcdprobe.core.finding.LoadSource;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Nature;
import io.etcdprobe.core.finding.ProcessExit;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.StallPeriod;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.watch.Thresholds;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A finding over its whole life.
 *
 * @param finding the finding at its worst, without advice. Its reason and culprit may have been
 *     found earlier or later
 * @param from when the problem began, in UTC
 * @param to when the problem was last seen, in UTC
 */
public record RecordedFinding(Finding finding, Instant from, Instant to) {

  /** The causes that interrupt service without slowing one member down. */
  private static final Set<Cause> INTERRUPTIONS =
      EnumSet.of(
          Cause.ALARM,
          Cause.NO_LEADER,
          Cause.WRITES_STALLED,
          Cause.LEADER_FLAPPING,
          Cause.NETWORK_PARTITION,
          Cause.NOT_REACHABLE,
          Cause.REQUESTS_FAIL,
          Cause.SHARED_STALL);

  /** The causes that only describe what was seen. */
  private static final Set<Cause> SYMPTOMS =
      EnumSet.of(
          Cause.UNRESPONSIVE,
          Cause.SLOW_REQUESTS,
          Cause.REQUESTS_FAIL,
          Cause.RAFT_STUCK,
          Cause.NOT_REACHABLE);

  /** Orders findings so that the one that best explains an incident is the greatest. */
  public static final Comparator<RecordedFinding> BY_IMPORTANCE =
      Comparator.comparing(RecordedFinding::explains)
          .thenComparing(RecordedFinding::disrupted)
          .thenComparing(Ranked.by(each -> each.finding.severity()))
          .thenComparing(RecordedFinding::withoutQuorum)
          .thenComparing(each -> !each.finding.member().equals(Finding.CLUSTER))
          .thenComparingLong(each -> each.finding.stallNanos());

  /** The evidence that says how long something has not responded. */
  private static final Set<Measure> SILENCE =
      Set.of(
          Measure.NODE_FROZEN_SECONDS,
          Measure.SILENT_SECONDS,
          Measure.UNREACHED_SECONDS,
          Measure.UNANSWERED_SECONDS,
          Measure.WITHOUT_COMMIT_SECONDS);

  /** The time over which a culprit's rate is measured. */
  private static final Duration RATE_SPAN = Duration.ofSeconds(5);

  /** Leaves out how many members were left, because a record is read later. */
  public RecordedFinding {
    Impact impact = finding.impact();
    finding = impact == null ? finding : finding.withImpact(impact.withoutCount());
  }

  /** Returns the record of a finding that is open at a time. */
  public static RecordedFinding of(Finding found, Instant now) {
    StallPeriod stall = found.latestStall();
    // A finding can be older than its stall, because it began with something else, such as steal.
    Instant from =
        stall != null && (found.stallNanos() > 0 || stall.began().isBefore(found.since()))
            ? stall.began()
            : found.since();
    // A finding stays open for a while after its stall has ended.
    Instant to = stall == null ? now : stall.to();
    // A sidecar that was starved itself reports a long silence late.
    from = Collections.min(List.of(from, to.minusNanos(found.longestNanos(SILENCE))));
    return new RecordedFinding(found.withAdvice(List.of()), from, to.isBefore(from) ? from : to);
  }

  private long lengthNanos() {
    return finding.stallNanos() > 0 ? finding.stallNanos() : finding.longestNanos(SILENCE);
  }

  /** Returns this record, updated with a later one of the same finding. */
  public RecordedFinding and(RecordedFinding later) {
    boolean better =
        later.lengthNanos() < lengthNanos()
            || !later.finding.severity().atLeast(finding.severity());
    boolean longer = later.lengthNanos() > lengthNanos();
    // Without a measured length, the first description is the best, because later ones fade.
    boolean worse = longer || later.finding.severity().above(finding.severity());
    worse |= later.withoutQuorum() || (later.finding.isolated() && !finding.isolated());
    Finding kept = worse ? later.finding : finding;
    Finding other = worse ? finding : later.finding;
    if (worse && better) {
      kept = longer ? kept.withSeverity(other.severity()) : other.withSeverity(kept.severity());
    }
    if (sameStall(kept, other)) {
      kept = completed(kept, other);
    }
    kept = withHeaviestLoad(kept, other);
    ProcessExit exit =
        Stream.concat(exit().stream(), later.exit().stream())
            .reduce(ProcessExit::then)
            .orElse(null);
    kept = exit == null ? kept : exit.addTo(kept);
    // An operator who looks for a limit finds its latest value.
    StallReason latest = later.finding.reason();
    if (latest != null && latest.changesLimitOf(kept.reason())) {
      kept = kept.withReason(kept.cause(), latest);
    }
    // A finding outlasts its stall, and forgets the stall's time before it ends.
    boolean lingers = finding.latestStall() != null && later.finding.latestStall() == null;
    if (lingers || (stalled() && !later.stalled())) {
      return new RecordedFinding(kept, from, to);
    }
    return later.stalled() && lengthNanos() == 0
        ? new RecordedFinding(kept, later.from, later.to)
        : new RecordedFinding(
            kept,
            Collections.min(List.of(from, later.from)),
            Collections.max(List.of(to, later.to)));
  }

  /**
   * Returns a copy with another finding's rate of the same culprit, if that describes the load
   * better.
   */
  public RecordedFinding withLoadOf(RecordedFinding other) {
    return new RecordedFinding(withHeaviestLoad(finding, other.finding), from, to);
  }

  /** Returns whether the finding has a measured stall. */
  public boolean stalled() {
    return finding.stallNanos() > 0;
  }

  /**
   * Returns this record of a stall, continued by a later fdatasync if that took at least half as
   * long.
   */
  RecordedFinding andFsync(double seconds, Instant end) {
    long nanos = Math.round(seconds * 1e9);
    StallPeriod period = new StallPeriod(end.minusNanos(nanos), end);
    // After a pause, a stall can have another culprit.
    boolean follows =
        end.isAfter(to) && period.from().isBefore(to.plusNanos(Thresholds.EVENT_WINDOW_NANOS));
    if (!follows || nanos < finding.stallNanos() / 2) {
      return this;
    }
    if (nanos <= finding.stallNanos()) {
      return new RecordedFinding(finding, from, end);
    }
    Finding longer =
        new Finding(
            finding.member(),
            finding.cause(),
            finding.severity(),
            finding.since(),
            "fsync took " + ValueText.seconds(seconds),
            finding.impact(),
            List.of(new Evidence(Measure.LONGEST_FSYNC_SECONDS, seconds, EtcdMetric.WAL_FSYNC)),
            List.of(),
            period,
            finding.reason(),
            finding.culprit());
    return new RecordedFinding(longer, from, end);
  }

  /** Returns when the problem of an ended finding was last seen, which is before it closed. */
  public Instant lastSeen() {
    return Collections.max(List.of(from, to.minusNanos(Thresholds.LINGER_NANOS)));
  }

  /** Returns about when the longest stall began. */
  public Instant longestStallAt() {
    StallPeriod period = finding.latestStall();
    // A period can hold many stalls. The finding was kept when its longest one had just ended.
    return period == null
        ? from
        : Collections.max(List.of(period.began(), period.to().minusNanos(finding.stallNanos())));
  }

  /** Returns whether the stalls overlap. A process is never blamed for another stall. */
  private static boolean sameStall(Finding one, Finding other) {
    StallPeriod first = one.latestStall();
    StallPeriod second = other.latestStall();
    return first == null
        || second == null
        || !(first.to().isBefore(second.from()) || second.to().isBefore(first.from()));
  }

  private static Finding completed(Finding kept, Finding other) {
    Finding full = kept;
    Impact impact = other.impact();
    if (impact != null
        && (kept.impact() == null || impact.delayNanos() > kept.impact().delayNanos())) {
      full = full.withImpact(impact);
    }
    LoadSource culprit = other.culprit();
    boolean names = !isNamed(kept) && isNamed(other);
    // The first seconds of a stall are too short to rule out a writer.
    names |= !isNamed(kept) && culprit != null && culprit.rulesOutLoad();
    if (culprit != null && names) {
      full = full.withCulprit(culprit);
    }
    // The reason depends on the culprit, because only that shows that a device was busy.
    StallReason reason = other.reason();
    return reason != null && (kept.reason() == null || names)
        ? full.withReason(full.cause(), reason)
        : full;
  }

  /**
   * Returns a copy with the culprit of another finding about the same member, cause and time. Every
   * node sees a member's stall, but only its own node sees the load.
   */
  RecordedFinding withCulpritOf(List<RecordedFinding> named) {
    return named.stream()
        .filter(_ -> finding.culprit() == null)
        .filter(other -> other.finding.member().equals(finding.member()))
        .filter(other -> other.finding.cause() == finding.cause() || (other.ofDisk() && ofDisk()))
        .filter(other -> !other.from.isAfter(to) && !from.isAfter(other.to))
        .flatMap(other -> Stream.ofNullable(other.finding.culprit()))
        .findFirst()
        .map(culprit -> new RecordedFinding(finding.withCulprit(culprit), from, to))
        .orElse(this);
  }

  boolean ofDisk() {
    return finding.cause() == Cause.DISK_SLOW || finding.cause() == Cause.DISK_STALL;
  }

  /**
   * Keeps the highest rate of a culprit that both findings name. A rate from the first seconds of
   * its load is only an estimate, so any later one replaces it.
   */
  private static Finding withHeaviestLoad(Finding kept, Finding other) {
    LoadSource culprit = other.culprit();
    if (culprit == null || !isNamed(kept) || !isNamed(other)) {
      return kept;
    }
    Contributor known = kept.contributors().getFirst();
    Contributor seen = other.contributors().getFirst();
    Comparator<Contributor> byLoad =
        Comparator.comparing(RecordedFinding::isSettled)
            .thenComparingDouble(Contributor::perSecond);
    return seen.isSameAs(known) && byLoad.compare(seen, known) > 0
        ? kept.withCulprit(culprit)
        : kept;
  }

  private static boolean isSettled(Contributor load) {
    Instant since = load.since();
    Instant until = load.until();
    return since == null || until == null || !since.plus(RATE_SPAN).isAfter(until);
  }

  private static boolean isNamed(Finding finding) {
    return finding.culprit() != null && finding.culprit().name().isPresent();
  }

  /**
   * Returns whether the problem slowed down or interrupted service, and can come back by itself.
   * That is false for a member that was down, which may have been planned, and for a state that
   * someone has fixed, such as a nearly full database.
   */
  public boolean disrupted() {
    Cause cause = finding.cause();
    return finding.severity() != Severity.INFO
        && cause != Cause.DEFRAGMENTATION
        && (cause.affectsAllMembers() || INTERRUPTIONS.contains(cause) || hostSilent());
  }

  /** Returns whether the member's host acknowledged nothing, so that etcd may never have exited. */
  public boolean hostSilent() {
    return Measure.HOST_SILENT.isIn(finding.evidence());
  }

  /** Returns whether the finding names the cause of a disruption, and not only its symptom. */
  public boolean explains() {
    return disrupted()
        && !background()
        && (measured()
            || finding.cause() == Cause.SHARED_STALL
            || finding.cause() == Cause.ALARM
            || !(SYMPTOMS.contains(finding.cause()) || finding.member().equals(Finding.CLUSTER)));
  }

  /** Returns whether the member's own sidecar has measured the reason. */
  public boolean measured() {
    return finding.reason() != null || Measure.NODE_FROZEN_SECONDS.isIn(finding.evidence());
  }

  /** Returns what it does to etcd, as far as its evidence shows. */
  public Nature nature() {
    // A silent host shows no reason, and connections that back off are what a cut has left.
    boolean symptom = hostSilent() || Measure.BACKOFF_SECONDS.isIn(finding.evidence());
    return background()
        ? Nature.RISK
        : symptom ? Nature.SLOWNESS : Nature.whileRunning(finding.cause());
  }

  /** Returns whether this is steal or CPU pressure, which can go on beside anything else. */
  public boolean background() {
    return finding.cause() == Cause.CPU_STARVED && !stalled() && finding.reason() == null;
  }

  private boolean withoutQuorum() {
    return finding.harm().equals(Optional.of(Harm.Kind.NO_QUORUM));
  }

  /** Returns how the member's process ended, if its own node has seen that. */
  public Optional<ProcessExit> exit() {
    return ProcessExit.of(finding);
  }

  /** Returns whether the member's process ended although nobody asked for that. */
  public boolean failed() {
    return exit().filter(ProcessExit::failure).isPresent();
  }

  /** Returns whether a member was missing, as after a crash or in a planned restart. */
  public boolean absent() {
    return finding.cause().onlyAbsence();
  }
}
