package io.etcdprobe.core.explain.scoring;

import io.etcdprobe.core.explain.Incident;
import io.etcdprobe.core.explain.MissingInput;
import io.etcdprobe.core.explain.event.TimeRange;
import io.etcdprobe.core.finding.Harm;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.Outage;
import io.etcdprobe.core.timeline.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds the outages of the {@link Timeline} to the incidents of logs and histories. */
public final class Outages {

  /**
   * The sources may name fewer members than the cluster has. And if it has only one or two, each
   * restart stops it, so its operator expects that.
   */
  private static final int LEAST_VOTERS = 3;

  /** How far the times of one outage differ between sources. */
  private static final Duration SAME = Duration.ofSeconds(10);

  /** The precision of a process's start time, and the time that a shutdown takes. */
  private static final Duration MOMENT = Duration.ofSeconds(2);

  private Outages() {}

  /**
   * Returns the outages, oldest first.
   *
   * @param voters the number of members that are known or mentioned
   */
  static List<Outage> find(List<MemberPeriod> periods, int voters) {
    return Timeline.outages(periods, Math.max(LEAST_VOTERS, voters));
  }

  /**
   * Returns the incidents, oldest first. A proven outage becomes the harm of the incident at its
   * time. If there is none, it becomes an incident itself, and so does an unproven one.
   *
   * @param incidents the incidents, which may be the result of an earlier call with fewer periods
   * @param voters the number of members that are known or mentioned
   */
  public static List<Incident> addTo(
      List<Incident> incidents, List<MemberPeriod> logged, List<MemberPeriod> counted, int voters) {
    List<MemberPeriod> periods =
        ofMembersThatRan(Stream.concat(logged.stream(), counted.stream()).toList());
    List<Incident> all = new ArrayList<>(incidents);
    all.removeIf(Incident::quorumInDoubt);
    List<Outage> outages = new ArrayList<>(find(periods, voters));
    // Logs that end with the shutdown of the cluster say nothing about the time after it.
    Instant end =
        periods.stream().map(MemberPeriod::to).max(Instant::compareTo).orElse(Instant.MIN);
    outages.removeIf(outage -> !end.isAfter(outage.from().plus(MOMENT)));
    outages.sort(Comparator.comparing(outage -> !outage.proven()));
    for (Outage outage : outages) {
      TimeRange near = time(outage, SAME);
      Incident same =
          all.stream()
              .filter(each -> each.time().overlaps(near.fromNanos(), near.toNanos()))
              .min(Incident.WORST_FIRST)
              .orElse(null);
      if (same == null || (!outage.proven() && (!same.critical() || same.onlyLeaderChange()))) {
        all.add(incident(outage));
      } else if (outage.proven() && !hasTimedOutage(same)) {
        all.set(all.indexOf(same), same.withHarm(harm(outage)));
      }
    }
    all.sort(Comparator.comparingLong(each -> each.time().fromNanos()));
    return all;
  }

  /**
   * Leaves out the members that no source has seen running, such as the learner of a failed join.
   */
  private static List<MemberPeriod> ofMembersThatRan(List<MemberPeriod> periods) {
    Set<String> ran =
        periods.stream()
            .filter(each -> each.state() == MemberPeriod.State.RUNNING)
            .map(MemberPeriod::member)
            .collect(Collectors.toSet());
    return periods.stream().filter(each -> ran.contains(each.member())).toList();
  }

  /** A member that ran through an outage has seen its whole length. */
  private static boolean hasTimedOutage(Incident incident) {
    Harm harm = incident.harm();
    return harm != null && harm.kind() == Harm.Kind.NO_QUORUM && harm.length().toSeconds() > 0;
  }

  private static Incident incident(Outage outage) {
    MissingInput missing =
        outage.proven()
            ? new MissingInput(MissingInput.Kind.LOG, outage.missing())
            : new MissingInput(MissingInput.Kind.WITNESS_LOG, outage.witnesses());
    return new Incident(
            time(outage, Duration.ZERO),
            outage.proven() ? Incident.Kind.LEADERSHIP : Incident.Kind.SLOW,
            0,
            List.of(),
            List.of(missing),
            null,
            List.of(),
            0,
            List.of())
        .withHarm(harm(outage));
  }

  private static Stream<Harm> harm(Outage outage) {
    // Times that the sources give for one moment are no length.
    boolean moment = Duration.between(outage.from(), outage.to()).compareTo(MOMENT) <= 0;
    return outage.proven()
        ? Stream.of(
            new Harm(
                Harm.Kind.NO_QUORUM,
                outage.missing(),
                moment ? outage.to() : outage.from(),
                outage.to()))
        : Stream.empty();
  }

  private static TimeRange time(Outage outage, Duration margin) {
    return TimeRange.of(
        new TimeRange.Moments(outage.from().minus(margin), outage.to().plus(margin)));
  }
}
