package io.etcdprobe.watch.peer;

import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import io.etcdprobe.core.timeline.Timeline;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.PeerView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/** Decides when to ask a peer next. Times are on the monotonic clock. Not thread-safe. */
final class PollSchedule {

  /** It is shorter than the listener's idle timeout, so the connection stays open. */
  static final Duration QUIET = Duration.ofSeconds(60);

  static final Duration IN_TROUBLE = Duration.ofSeconds(2);
  static final Duration SHORTEST = Duration.ofSeconds(1);

  /** How long the shortest interval lasts. The cause is usually found in this time. */
  static final Duration ONSET = Duration.ofSeconds(15);

  /** A peer is lost after this many failures in a row, which take 4s to 6s. */
  static final int FAILURES = 3;

  /** After this many failures, the interval has grown to that of a quiet cluster. */
  private static final int MAX_FAILURES = 7;

  private boolean ownTrouble;
  private boolean peerTrouble;
  private long troubleSinceNanos;
  private boolean announced;
  private boolean serving = true;
  private boolean polled;
  private long polledNanos;
  private int failures;

  /** Returns whether a view has a record that may change in the next seconds. */
  static boolean inTrouble(PeerView view) {
    Instant recently = view.time().minus(Timeline.GAP);
    return view.records().stream()
        .anyMatch(each -> !each.ended() && each.to().isAfter(recently) && changes(each, recently));
  }

  /** A problem with the setup keeps a record open for weeks. Without findings, it ends soon. */
  private static boolean changes(HistoryRecord record, Instant recently) {
    List<HistoryRecord.Open> open = Objects.requireNonNullElse(record.open(), List.of());
    return open.isEmpty()
        || open.stream()
            .anyMatch(each -> each.severity() != Severity.INFO && !each.cause().permanent())
        || record.leaderChanges().stream().anyMatch(each -> each.time().isAfter(recently))
        || record.periods().stream()
            .anyMatch(each -> !each.is(State.SLOW, State.LED) && each.to().isAfter(recently));
  }

  void ownTrouble(boolean now, long nowNanos) {
    begin(now, nowNanos);
    ownTrouble = now;
  }

  /** Takes the state of the peer's latest view, and returns whether it is the first sign. */
  boolean peerTrouble(boolean now, long nowNanos) {
    boolean begins = begin(now, nowNanos);
    peerTrouble = now;
    return begins;
  }

  private boolean begin(boolean trouble, long nowNanos) {
    boolean begins = trouble && !ownTrouble && !peerTrouble;
    troubleSinceNanos = begins ? nowNanos : troubleSinceNanos;
    return begins;
  }

  /** Sets whether we serve a view. If not, the peer cannot announce its news, so we ask often. */
  void serving(boolean now) {
    serving = now;
  }

  /** Notes that the peer has news. In trouble, the next request is soon enough. */
  void announce() {
    announced = !ownTrouble && !peerTrouble;
  }

  /** Notes the start of a request, and returns whether it is the first. */
  boolean start(long nowNanos) {
    boolean first = !polled;
    polled = true;
    polledNanos = nowNanos;
    announced = false;
    return first;
  }

  void succeeded() {
    failures = 0;
  }

  /** Notes a failure, and returns whether the peer is lost. */
  boolean failed() {
    failures = Math.min(failures + 1, MAX_FAILURES);
    peerTrouble &= failures < FAILURES;
    return failures >= FAILURES;
  }

  /** Returns the time until the next request, which is due if that is not positive. */
  long waitNanos(long nowNanos) {
    return polled ? polledNanos + interval().toNanos() - nowNanos : 0;
  }

  private Duration interval() {
    if (ownTrouble || peerTrouble) {
      boolean onset = failures == 0 && polledNanos - troubleSinceNanos < ONSET.toNanos();
      return onset ? SHORTEST : IN_TROUBLE;
    }
    if (announced) {
      return SHORTEST;
    }
    return (failures == 0 && serving) || failures == MAX_FAILURES
        ? QUIET
        : IN_TROUBLE.multipliedBy(1L << Math.max(0, failures - FAILURES + 1));
  }
}
