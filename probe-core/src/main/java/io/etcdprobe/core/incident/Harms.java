package io.etcdprobe.core.incident;

import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sums up the episodes of harm in one incident. */
record Harms(List<Harm> harms) {

  /**
   * Implements {@link Incident#harm}.
   *
   * @param recorded whether a sidecar saw the incident
   */
  @Nullable Harm main(boolean recorded) {
    // The latest of equal ones, such as elections.
    Harm worst = Harm.worst(harms.reversed().stream()).map(this::wholeOutage).orElse(null);
    if (worst == null || worst.kind().outage()) {
      return worst;
    }
    // An election itself fails the requests of a few seconds.
    Duration lasting = Timeline.GAP.multipliedBy(2);
    Duration failed = Harm.total(all(Harm.Kind.FAILED_REQUESTS));
    Duration out = Harm.total(all(Harm.Kind.MEMBER_OUT));
    // Every sidecar sees that a member is out, but only some see its election or its requests.
    if (recorded && out.compareTo(lasting) >= 0 && out.compareTo(failed.dividedBy(2)) >= 0) {
      return Harm.worst(all(Harm.Kind.MEMBER_OUT)).orElseThrow();
    }
    Harm main =
        failed.compareTo(lasting) >= 0
            ? Harm.worst(all(Harm.Kind.FAILED_REQUESTS)).orElseThrow()
            : worst;
    return main.is(Harm.Kind.SLOW_REQUESTS, Harm.Kind.FAILED_REQUESTS)
        ? new Harm(
            main.kind(),
            members(main.kind()),
            main.from(),
            main.to(),
            main.ended(),
            main.gapNanos())
        : main;
  }

  /** Returns the members that had a kind of harm at any time. */
  List<String> members(Harm.Kind kind) {
    return all(kind).flatMap(each -> each.members().stream()).distinct().toList();
  }

  private Stream<Harm> all(Harm.Kind kind) {
    return harms.stream().filter(each -> each.is(kind));
  }

  /** A leader that is elected and commits nothing does not end an outage. */
  private Harm wholeOutage(Harm gap) {
    if (!gap.is(Harm.Kind.NO_LEADER)) {
      return gap;
    }
    return harms.stream()
        .filter(each -> each.is(Harm.Kind.WRITES_STALLED) && each.overlaps(gap.from(), gap.to()))
        .filter(
            stall -> stall.length().minus(gap.length()).compareTo(Timeline.GAP.multipliedBy(2)) > 0)
        .findFirst()
        .orElse(gap);
  }

  /** Returns since when a survivor of an outage had been without a leader at a time. */
  Instant leaderlessSince(Harm outage, Instant time) {
    return Stream.concat(all(Harm.Kind.LEADER_LOST), all(Harm.Kind.NO_LEADER))
        .filter(gap -> gap.from().isBefore(time) && !gap.to().isBefore(time))
        .filter(gap -> gap.members().stream().noneMatch(outage.members()::contains))
        .map(gap -> leaderlessSince(outage, gap.from()))
        .min(Comparator.naturalOrder())
        .orElse(time);
  }
}
