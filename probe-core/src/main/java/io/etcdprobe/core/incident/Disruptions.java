package io.etcdprobe.core.incident;

import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.finding.Nature;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.Outage;
import io.etcdprobe.core.timeline.Timeline;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Asks {@link Blame} once about each sign and each episode of harm, from the strongest to the
 * weakest. What it cannot give to a fault becomes a fault itself.
 */
final class Disruptions {

  private List<Fault> faults = new ArrayList<>();

  /** The fault that each of the others caused an outage together with. */
  private final Map<Fault, Fault> joint = new HashMap<>();

  private final Map<Fault, Outage> doubts = new HashMap<>();

  private Disruptions() {}

  /**
   * Returns the disruptions, and the faults that caused none.
   *
   * @param harms the harm that planned work does not account for
   */
  static List<Disruption> of(List<Sign> signs, List<Harm> harms, Timeline timeline) {
    Disruptions all = new Disruptions();
    all.blameSigns(signs, harms);
    harms.stream()
        .sorted(Ranked.by(Harm::kind).reversed().thenComparing(Harm::from))
        .forEachOrdered(each -> all.blame(each, all.faults));
    all.faults.forEach(all::joinStatedOutages);
    timeline.doubts().forEach(all::blame);
    return all.disruptions(timeline);
  }

  private void blameSigns(List<Sign> signs, List<Harm> harms) {
    List<TimeRange> outages =
        harms.stream()
            .filter(each -> each.is(Harm.Kind.NO_QUORUM) && each.members().size() > 1)
            .map(Disruptions::time)
            .toList();
    List<Sign> inOrder =
        signs.stream().sorted(Comparator.comparingLong(each -> each.time().fromNanos())).toList();
    for (int strength :
        signs.stream().map(Sign::strength).distinct().sorted().toList().reversed()) {
      List<Fault> added = new ArrayList<>();
      for (Sign sign : inOrder) {
        if (sign.strength() == strength) {
          Blame.of(sign, faults)
              .ifPresentOrElse(fault -> fault.add(sign), () -> added.add(new Fault(sign)));
        }
      }
      faults = Fault.chain(Stream.concat(faults.stream(), added.stream()), outages);
    }
    faults.removeIf(each -> !each.has(sign -> !sign.claim().isTransfer()));
  }

  private void blame(Harm harm, List<Fault> candidates) {
    Fault fault = Blame.of(harm, candidates).orElse(null);
    if (fault == null && !standsAlone(harm)) {
      return;
    }
    Fault blamed = fault == null ? unknown(time(harm)) : fault;
    Blame.endBefore(blamed, harm)
        .ifPresentOrElse(
            end -> {
              if (end.isAfter(harm.from())) {
                blamed.add(harm.until(end));
              }
              Harm rest = harm.since(end);
              blame(rest, faults.stream().filter(e -> Blame.endBefore(e, rest).isEmpty()).toList());
            },
            () -> blamed.add(harm));
    if (harm.is(Harm.Kind.NO_QUORUM, Harm.Kind.WRITES_REFUSED)) {
      join(blamed, each -> isPartOf(each, harm));
    }
  }

  /** A history without periods has a lost quorum only as a finding, which names no member. */
  private void joinStatedOutages(Fault fault) {
    fault.signs().stream()
        .filter(Sign::polled)
        .flatMap(each -> each.claim().harms())
        .filter(each -> each.is(Harm.Kind.NO_QUORUM))
        .forEach(outage ->
            join(
                fault,
                each -> each.nature() == Nature.EXIT && each.time().gapNanos(time(outage)) == 0));
  }

  private void join(Fault blamed, Predicate<Fault> others) {
    faults.stream()
        .filter(each -> first(each) != first(blamed) && others.test(each))
        .forEach(each -> joint.put(first(each), first(blamed)));
  }

  /** A possible outage belongs to what else was serious then, or to the cut that hides it. */
  private void blame(Outage doubt) {
    Harm possible = new Harm(Harm.Kind.WRITES_STALLED, List.of(), doubt.from(), doubt.to());
    List<Fault> serious =
        faults.stream()
            .filter(each ->
                each.has(sign -> sign.isolated() && sign.isNear(time(possible)))
                    || each.harms().stream().anyMatch(harm -> harm.kind().outage())
                    || (each.has(sign -> sign.claim().kind() == Incident.Kind.LEADERSHIP)
                        && (each.basis() != Basis.NONE || each.polled())))
            .toList();
    doubts.put(Blame.of(possible, serious).orElseGet(() -> unknown(time(possible))), doubt);
  }

  private Fault unknown(TimeRange time) {
    faults.add(new Fault(time));
    return faults.getLast();
  }

  /** A few slow or failed requests are normal, and a rule would have reported more. */
  private static boolean standsAlone(Harm harm) {
    return harm.kind().outage()
        || (harm.is(Harm.Kind.FAILED_REQUESTS)
            && Harm.total(Stream.of(harm)).compareTo(Timeline.GAP) >= 0);
  }

  /** Returns whether a fault helped to cause an outage, or is how a survivor saw it. */
  private static boolean isPartOf(Fault fault, Harm outage) {
    TimeRange time = time(outage);
    if (outage.is(Harm.Kind.WRITES_REFUSED)) {
      return fault.time().gapNanos(time) <= Sign.NEAR_NANOS
          && Blame.of(outage, List.of(fault)).isPresent();
    }
    boolean view =
        fault.basis() == Basis.NONE
            || fault.has(each -> each.isolated() && each.isNear(time))
            || ((fault.nature() == Nature.CUT || !fault.basis().above(Basis.INDIRECT))
                && time.overlaps(fault.time().fromNanos(), fault.time().fromNanos()));
    return fault.time().gapNanos(time) <= Sign.NEAR_NANOS
        && fault.acuteAt(time)
        && !Blame.outlasts(fault, outage)
        && (view || outage.members().contains(fault.member()));
  }

  private Fault first(Fault fault) {
    Fault with = joint.get(fault);
    return with == null ? fault : first(with);
  }

  private List<Disruption> disruptions(Timeline timeline) {
    Map<Fault, List<Fault>> together = new HashMap<>();
    faults.forEach(each -> together.computeIfAbsent(first(each), _ -> new ArrayList<>()).add(each));
    List<Disruption> all =
        faults.stream()
            .flatMap(each -> Stream.ofNullable(together.get(each)))
            .map(parts -> Disruption.of(parts, doubt(parts).orElse(null), timeline))
            .toList();
    return all.stream().map(each -> each.among(all, timeline)).toList();
  }

  private Optional<Outage> doubt(List<Fault> parts) {
    return parts.stream().flatMap(each -> Stream.ofNullable(doubts.get(each))).findFirst();
  }

  private static TimeRange time(Harm harm) {
    return TimeRange.of(harm.from(), harm.to());
  }
}
