package io.etcdprobe.core.watch.alert;

import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.timeline.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;

/** The times at which one member had findings with one cause. Not thread-safe. */
final class Streak {

  /** Findings that are closer than this are one episode, as in decision 0080. */
  static final Duration GAP = Duration.ofMinutes(1);

  /** Episodes that are closer than this are counted together. */
  private static final Duration MEMORY = Duration.ofMinutes(6);

  private static final Duration CRASH_MEMORY = Duration.ofMinutes(15);

  /** An upgrade and a reboot can restart a member three times, so a crash loop needs more. */
  private static final int CRASH_LOOP = 5;

  private static final int RECURRING = 3;

  private final boolean absences;
  private Instant first;
  private Instant since;
  private Instant seen;
  private int episodes = 1;
  private boolean apart;
  private WatchReport latest;
  private WatchReport worst;

  /** Begins with a report that has at least one finding, the most important one first. */
  Streak(Instant now, WatchReport report, Problem.Kind kind) {
    absences = kind == Problem.Kind.MEMBER_DOWN;
    first = now;
    since = now;
    seen = now;
    latest = report;
    worst = report;
  }

  void add(Instant now, WatchReport report) {
    boolean again = seen.plus(absences ? Timeline.GAP : GAP).isBefore(now);
    if (again) {
      episodes++;
      since = now;
    }
    Comparator<Finding> byWeight =
        Ranked.by(Finding::severity)
            .thenComparing(each -> each.reason() != null)
            .thenComparingLong(Finding::stallNanos);
    if (again || byWeight.compare(report.findings().getFirst(), finding()) > 0) {
      worst = report;
    }
    seen = now;
    latest = report;
  }

  /** Returns whether it has come back so often that the gaps no longer end it. */
  boolean recurs() {
    return episodes >= (absences ? CRASH_LOOP : RECURRING);
  }

  /** Returns whether it needs a ticket of its own, beside an older one for its member. */
  boolean apart() {
    return apart;
  }

  void setApart(boolean own) {
    apart = own;
  }

  boolean goesOn(Moment moment) {
    return recurs() || seen.equals(moment.now());
  }

  boolean forgotten(Moment moment) {
    return moment.passed(absences ? CRASH_MEMORY : MEMORY, seen);
  }

  /** Returns the start of the latest episode, or of the first one if it recurs. */
  Instant since() {
    return recurs() ? first : since;
  }

  /** Returns the start of the latest episode. */
  Instant latestStart() {
    return since;
  }

  /** Counts the episodes anew, because the latest one is another problem's effect. */
  void forgetEarlier() {
    first = since;
    episodes = 1;
  }

  Instant seen() {
    return seen;
  }

  private Duration length() {
    return Duration.between(since(), seen);
  }

  boolean lasted(Duration least) {
    return length().compareTo(least) >= 0;
  }

  /** Returns it as a problem. One that is over is described by its worst moment. */
  Problem problem(Problem.Id id) {
    return new Problem(
        id,
        length(),
        recurs() ? episodes : 1,
        id.kind() == Problem.Kind.AT_RISK ? worst : latest,
        null);
  }

  /** Returns the report at the worst moment of the latest episode. */
  WatchReport worst() {
    return worst;
  }

  /** Returns the main finding of {@link #worst}. */
  Finding finding() {
    return worst.findings().getFirst();
  }
}
