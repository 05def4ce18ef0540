package io.etcdprobe.core.incident;

import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.Timeline;
import io.etcdprobe.core.watch.history.RecordedFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says when a disruption was, and how recent that is.
 *
 * @param extent the time of all claims, or that of the harm if there is none
 */
record IncidentTime(List<Claim> claims, List<Harm> harms, TimeRange extent, End end) {

  /**
   * The end of the sources.
   *
   * @param last the latest time in any of them
   * @param now the present; null if they were saved at an unknown time
   * @param watched whether etcd-probe measures the present, so that no log has to guess at it
   */
  record End(Instant last, @Nullable Instant now, boolean watched) {}

  /** Trouble that a source saw this shortly before the present may still go on. */
  static final Duration STILL = Duration.ofSeconds(10);

  /** Trouble that ended within this time is probably why the user asks. */
  private static final Duration JUST_NOW = Duration.ofMinutes(2);

  /** An outage stays "just ended" longer, by this many times its length. */
  private static final int AFTERMATH = 10;

  private Stream<Claim.Polled> polled() {
    return claims.stream().flatMap(each -> Stream.ofNullable(each.polled()));
  }

  /**
   * Returns the incident's time range. A sidecar's times are preferred, unless the log shows that
   * the trouble began or ended over a minute outside of them.
   */
  TimeRange time() {
    Stream<TimeRange> outages =
        harms.stream()
            .filter(each -> each.kind().outage() || each.is(Harm.Kind.MEMBER_OUT))
            .map(each -> TimeRange.of(each.from(), each.to()));
    if (polled().allMatch(each -> each.finding() == null)) {
      return Stream.concat(claims.stream().map(Claim::time), outages)
          .reduce(TimeRange::and)
          .orElse(extent);
    }
    boolean anyWarning = claims.stream().anyMatch(Claim::warns);
    TimeRange measured =
        Stream.concat(
                claims.stream()
                    .filter(each -> each.finding() != null && (each.warns() || !anyWarning))
                    .map(this::withoutLinger),
                outages)
            .reduce(TimeRange::and)
            .orElseThrow();
    Instant lastFailure =
        harms.stream()
            .filter(each -> each.is(Harm.Kind.FAILED_REQUESTS))
            .map(Harm::to)
            .reduce(measured.to(), BinaryOperator.maxBy(Instant::compareTo));
    TimeRange sidecar = TimeRange.of(measured.from(), lastFailure);
    long slack = 2 * Blame.RECOVERY.toNanos();
    return claims.stream()
        .filter(each -> each.polled() == null)
        .map(IncidentTime::evidenced)
        .filter(each ->
            each.fromNanos() < sidecar.fromNanos() - slack
                || each.toNanos() > sidecar.toNanos() + slack)
        .reduce(sidecar, TimeRange::and);
  }

  /** Returns the time of a log's stalls. On a busy cluster, its other lines never pause. */
  private static TimeRange evidenced(Claim claim) {
    return claim.culprit().filter(each -> each.cause().stalls()).stream()
        .flatMap(each -> each.evidence().stream())
        .map(Event::time)
        .reduce(TimeRange::and)
        .orElse(claim.time());
  }

  /**
   * Returns a finding's time without the seconds for which it stayed open after the last harm. A
   * finding about a stall already ends with that stall.
   */
  private TimeRange withoutLinger(Claim claim) {
    Claim.Polled polled = Objects.requireNonNull(claim.polled());
    RecordedFinding recorded = Objects.requireNonNull(polled.finding());
    Instant last = harms.stream().map(Harm::to).max(Instant::compareTo).orElse(Instant.MIN);
    boolean lingered =
        polled.ended()
            && recorded.finding().latestStall() == null
            && last.isBefore(recorded.to())
            && last.plus(Blame.RECOVERY).isAfter(recorded.to());
    return lingered
        ? TimeRange.of(Collections.min(List.of(recorded.from(), last)), last)
        : claim.time();
  }

  Incident.Phase phase(TimeRange time, List<Harm> all, boolean mayLast) {
    Instant now = end.now();
    if (mayLast && (claims.stream().anyMatch(Claim::lasts) || requestsStillFail())) {
      return Incident.Phase.ONGOING;
    }
    boolean logged = polled().findAny().isEmpty();
    if (now == null) {
      return logged && unfinished() ? Incident.Phase.ONGOING : Incident.Phase.UNKNOWN;
    }
    Instant last = logged ? time.and(extent).to() : time.to();
    if (mayLast && logged && !end.watched() && last.plus(STILL).isAfter(now)) {
      return Incident.Phase.ONGOING;
    }
    Duration outage = Harm.total(all.stream().filter(each -> each.kind().outage()));
    Duration recent = LookbackPeriod.DEFAULT.recent();
    Duration aftermath = Collections.min(List.of(outage.multipliedBy(AFTERMATH), recent));
    return last.plus(JUST_NOW).plus(aftermath).isAfter(now)
        ? Incident.Phase.JUST_ENDED
        : last.plus(recent).isAfter(now) ? Incident.Phase.RECENT : Incident.Phase.OVER;
  }

  /** Returns whether test requests have kept failing until now, with or without a finding. */
  private boolean requestsStillFail() {
    Instant now = end.now();
    // An alarm or an exit must not seem to go on. Failures that outlast it begin another incident.
    boolean otherCause =
        claims.stream()
            .limit(1)
            .flatMap(each -> each.culprit().stream())
            .anyMatch(each -> !each.cause().delays());
    return now != null
        && !otherCause
        && harms.stream()
            .filter(each -> each.is(Harm.Kind.FAILED_REQUESTS, Harm.Kind.WRITES_STALLED))
            .filter(each -> Harm.total(Stream.of(each)).compareTo(Timeline.GAP) >= 0)
            .anyMatch(each -> !each.ended() && each.to().plus(Timeline.GAP).isAfter(now));
  }

  /** Returns whether the sources end while the quorum or a member is still missing. */
  private boolean unfinished() {
    return harms.stream()
        .filter(each -> !each.ended())
        .anyMatch(each ->
            each.is(Harm.Kind.NO_QUORUM)
                || (each.is(Harm.Kind.MEMBER_OUT) && each.to().plus(STILL).isAfter(end.last())));
  }
}
