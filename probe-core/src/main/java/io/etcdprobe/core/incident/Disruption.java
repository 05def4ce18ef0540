package io.etcdprobe.core.incident;

import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Nature;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.Outage;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.timeline.Timeline;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The harm that was blamed on one fault, or on several that caused an outage together. It is all
 * that an {@link Incident} is written from.
 *
 * @param causes the faults that are blamed, the leading one first
 * @param signs their signs and their effects, with the one that gives the cause first
 * @param time the time of all signs, or that of the harm if there is none
 * @param doubt a possible outage at that time; otherwise null
 * @param restart the restart that may have been a crash, if that is all; otherwise null
 * @param risk whether it did no harm, or only what something larger accounts for
 * @param alreadyOut the members that were missing before its outage began
 */
record Disruption(
    List<Fault> causes,
    List<Sign> signs,
    List<Harm> harms,
    TimeRange time,
    @Nullable Outage doubt,
    @Nullable Restart restart,
    boolean risk,
    List<String> alreadyOut) {

  static Disruption of(List<Fault> faults, @Nullable Outage doubt, Timeline timeline) {
    List<Harm> harms = faults.stream().flatMap(each -> each.harms().stream()).toList();
    List<Harm> outages = harms.stream().filter(each -> each.is(Harm.Kind.NO_QUORUM)).toList();
    List<Fault> ranked =
        faults.stream()
            .sorted(
                Comparator.comparing((Fault each) -> each.open() && each.basis() != Basis.NONE)
                    .thenComparing(each -> isMissing(each, outages))
                    .thenComparing(each -> !isBesideExit(each, faults))
                    .thenComparing(
                        each -> each.ranked().stream().findFirst().orElse(null),
                        Comparator.nullsFirst(Sign.BY_EVIDENCE))
                    .reversed())
            .toList();
    List<Fault> causes =
        ranked.stream()
            .filter(each -> each == ranked.getFirst() || !isView(each, outages, timeline))
            .toList();
    return new Disruption(
        causes,
        ranked.stream().flatMap(each -> each.ranked().stream()).toList(),
        harms,
        faults.stream().map(Fault::time).reduce(TimeRange::and).orElseThrow(),
        doubt,
        null,
        false,
        List.of());
  }

  /** Returns a restart that may have been a crash, with the signs that it caused. */
  static Disruption of(Restart restart, List<Sign> signs) {
    return new Disruption(
        List.of(),
        signs.stream().sorted(Sign.BY_EVIDENCE.reversed()).toList(),
        List.of(
            new Harm(
                Harm.Kind.MEMBER_OUT, List.of(restart.member()), restart.from(), restart.to())),
        TimeRange.of(restart.from(), restart.to()),
        null,
        restart,
        false,
        List.of());
  }

  private static boolean isMissing(Fault fault, List<Harm> outages) {
    return outages.stream().anyMatch(each -> each.members().contains(fault.member()));
  }

  /**
   * A member that exits was not missing because it was slightly slow before, or while it starts.
   */
  private static boolean isBesideExit(Fault fault, List<Fault> all) {
    return fault.nature() != Nature.EXIT
        && all.stream()
            .filter(each -> each.nature() == Nature.EXIT && each.member().equals(fault.member()))
            .anyMatch(exit -> !fault.has(Sign::severe) || Blame.covers(exit.time(), fault.time()));
  }

  /** Returns whether a fault is only how a survivor saw the absence of the others. */
  private static boolean isView(Fault fault, List<Harm> outages, Timeline timeline) {
    TimeRange start = new TimeRange(fault.time().fromNanos(), fault.time().fromNanos());
    return !outages.isEmpty()
        && !isMissing(fault, outages)
        && outages.stream()
            .flatMap(each -> each.members().stream())
            .allMatch(member ->
                timeline.harms().stream()
                    .filter(
                        each -> each.is(Harm.Kind.MEMBER_OUT) && each.members().contains(member))
                    .anyMatch(each -> Blame.covers(TimeRange.of(each.from(), each.to()), start)));
  }

  /** Returns a copy with what follows from the other disruptions and the planned work. */
  Disruption among(List<Disruption> all, Timeline timeline) {
    boolean harmless = slight() && (!suffered() || isAccountedFor(all, timeline));
    return new Disruption(causes, signs, harms, time, doubt, restart, harmless, alreadyOut(all));
  }

  /**
   * Returns whether something larger slowed requests down whenever this did. For example, m2's
   * fsyncs take 25ms while m1 catches up after a restart.
   */
  private boolean isAccountedFor(List<Disruption> all, Timeline timeline) {
    List<Fault> larger =
        all.stream()
            .filter(other -> other.time.gapNanos(time) <= Blame.RECOVERY.toNanos())
            .filter(other -> !other.slight() || (other.slowedAll() && !slowedAll()))
            .flatMap(other -> other.causes.stream())
            .filter(fault -> fault.basis() != Basis.NONE)
            .toList();
    return signs.stream()
        .filter(sign -> !sign.note())
        .map(Sign::time)
        .allMatch(when ->
            larger.stream().anyMatch(each -> each.acuteAt(when) && Blame.covers(each.time(), when))
                || timeline.restarts().stream()
                    .anyMatch(each -> Blame.covers(TimeRange.of(each.from(), each.to()), when)));
  }

  /** Returns whether it did no more than slow requests down, and its cause was not critical. */
  private boolean slight() {
    return doubt == null
        && !signs.isEmpty()
        && signs.getFirst().claim().finding() != null
        && signs.stream()
            .filter(each -> each.basis().atLeast(signs.getFirst().basis()))
            .noneMatch(Sign::severe)
        && signs.stream().allMatch(each -> each.claim().kind() == Incident.Kind.SLOW)
        && allHarms().allMatch(each -> each.is(Harm.Kind.SLOW_REQUESTS));
  }

  private boolean suffered() {
    return allHarms().findAny().isPresent()
        || signs.stream().anyMatch(each -> !each.note() && each.nature().symptom());
  }

  private Stream<Harm> allHarms() {
    return Stream.concat(harms.stream(), signs.stream().flatMap(each -> each.claim().harms()));
  }

  /** Of two slight faults, the leader's slows the requests through both members. */
  private boolean slowedAll() {
    return signs.stream().anyMatch(each -> each.claim().ofLeader());
  }

  /**
   * Returns the open sign that describes what an open one has seen. The member's own node does that
   * best. Otherwise ours does, because a peer's record has a finding at its worst moment.
   */
  Sign bestWitness(Sign seen) {
    Sign better =
        signs.stream()
            .filter(each -> each.open() && each.overrules(seen))
            .findFirst()
            .or(() ->
                causes.stream()
                    .filter(each -> !seen.isAbout(each.member()) && Blame.seenThrough(each, seen))
                    .flatMap(each -> each.blamed().filter(Sign::open))
                    .findFirst())
            .orElse(seen);
    Finding found = better.claim().open().orElseThrow();
    return signs.stream()
        .filter(each -> each.claim().open().filter(found::isSameAs).isPresent())
        .max(
            Comparator.comparing((Sign each) -> each.claim().firstHand())
                .thenComparing(each -> !each.claim().ofPeer()))
        .orElseThrow();
  }

  String member() {
    return signs.isEmpty() ? Finding.CLUSTER : signs.getFirst().member();
  }

  /**
   * Returns the members that were already missing when its outage began. For example, m3 is down
   * when m1's disk hangs. The list is empty for a lost quorum, whose harm names them.
   */
  private List<String> alreadyOut(List<Disruption> all) {
    List<Harm> outages = harms.stream().filter(each -> each.kind().outage()).toList();
    if (outages.isEmpty()
        || outages.stream()
            .anyMatch(each -> each.is(Harm.Kind.NO_QUORUM, Harm.Kind.WRITES_REFUSED))) {
      return List.of();
    }
    return all.stream()
        .filter(other -> outages.stream().allMatch(other::wasOutBefore))
        .map(Disruption::member)
        .filter(other -> !other.equals(member()))
        .distinct()
        .sorted()
        .toList();
  }

  private boolean wasOutBefore(Harm outage) {
    return harms.stream()
        .filter(each -> each.is(Harm.Kind.MEMBER_OUT) && each.members().contains(member()))
        .anyMatch(out ->
            out.from().plus(Timeline.GAP).isBefore(outage.from())
                && out.to().isAfter(outage.from()));
  }
}
