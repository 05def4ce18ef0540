package io.etcdprobe.core.timeline;

import io.etcdprobe.core.timeline.MemberPeriod.State;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The commits that sidecars saw, which refute what another sidecar concluded from its failures.
 *
 * <p>For example, a firewall rejects all connections of m1's node. Its sidecar records m2 as down,
 * and its own writes as stalled. But the writes of m2's sidecar succeed through m2, so m2 ran and
 * the cluster had a quorum.
 */
public final class Commits {

  /** Two sidecars can differ by this much about the start or the end of a real outage. */
  private static final Duration PRECISION = Duration.ofSeconds(2);

  /** The times with commits, sorted by their start. */
  private final List<MemberPeriod> proofs;

  /** The times in which a sidecar got no response at all from a member. */
  private final List<MemberPeriod> silences;

  private Commits(Collection<MemberPeriod> periods) {
    proofs =
        periods.stream()
            .filter(each -> each.polled() && each.is(State.LED))
            .sorted(Comparator.comparing(MemberPeriod::from))
            .toList();
    silences =
        periods.stream()
            .filter(each -> each.polled() && each.is(State.HUNG, State.NOT_SERVING))
            .toList();
  }

  /** Returns the periods without the parts that commits among them refute. */
  public static Stream<MemberPeriod> refute(Collection<MemberPeriod> periods) {
    Commits commits = new Commits(periods);
    return periods.stream()
        .flatMap(each -> commits.isRefutable(each) ? commits.rest(each) : Stream.of(each));
  }

  /** A member can fail some requests and complete others, so only those of a silence count. */
  private boolean isRefutable(MemberPeriod period) {
    return period.polled()
        && (period.is(State.DOWN, State.HUNG, State.NOT_SERVING, State.STALLED)
            || (period.is(State.SLOW, State.FAILING)
                && period.gapNanos() == 0
                && inSilence(period)));
  }

  private boolean inSilence(MemberPeriod period) {
    return silences.stream()
        .filter(each -> each.member().equals(period.member()))
        .filter(each -> each.seenBy().equals(period.seenBy()))
        .anyMatch(each ->
            each.from().minus(Timeline.GAP).isBefore(period.from())
                && each.to().plus(Timeline.GAP).isAfter(period.to()));
  }

  /** A short rest is dropped too, because the proof has gaps between two polls. */
  private Stream<MemberPeriod> rest(MemberPeriod period) {
    List<MemberPeriod> rest = new ArrayList<>();
    Duration refuted = Duration.ZERO;
    Instant from = period.from();
    for (MemberPeriod proof : proofs) {
      if (proof.overlaps(from, period.to()) && refutes(proof, period)) {
        Instant start = Collections.max(List.of(from, proof.from()));
        rest.add(period.as(period.state(), from, start));
        from = Collections.min(List.of(proof.to(), period.to()));
        refuted = refuted.plus(Duration.between(start, from));
      }
    }
    rest.add(period.as(period.state(), from, period.to()).until(period.to(), period.ended()));
    return refuted.compareTo(PRECISION) < 0
        ? Stream.of(period)
        : rest.stream().filter(each -> each.lasts(Timeline.GAP));
  }

  /** A sidecar has already weighed its own commits. */
  private static boolean refutes(MemberPeriod proof, MemberPeriod period) {
    return (proof.seenBy().equals(MemberPeriod.POLLED) || !proof.seenBy().equals(period.seenBy()))
        && (period.is(State.STALLED) || proof.member().equals(period.member()));
  }
}
