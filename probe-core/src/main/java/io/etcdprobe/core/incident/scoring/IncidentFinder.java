package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Claim;
import io.etcdprobe.core.incident.Confidence;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.Incident.Kind;
import io.etcdprobe.core.incident.Observations;
import io.etcdprobe.core.incident.Suspect;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventStore;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.Events;
import io.etcdprobe.core.incident.event.LineOrder;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.LoggedPeriods;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import io.etcdprobe.core.incident.evidence.ServicePeriods;
import io.etcdprobe.core.incident.evidence.UnreadMember;
import io.etcdprobe.core.incident.scoring.IncidentEvents.Surroundings;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.timeline.Timeline;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the stretches of trouble in the events of a cluster, and the causes that fit each. In such
 * a stretch, the leadership was at risk, or members were slow or absent.
 */
public final class IncidentFinder {

  private static final long SECOND = 1_000_000_000L;

  /** Elections within this time of each other belong to the same incident. */
  private static final long LEADERSHIP_GAP_NANOS = 30 * SECOND;

  /**
   * How long before an election to look for its cause. The search also extends this long after the
   * election, because the cause may be logged late.
   */
  private static final long BEFORE_NANOS = 20 * SECOND;

  private static final long AFTER_NANOS = 20 * SECOND;

  private static final long LONGEST_SYNC_NANOS = 600 * SECOND;

  /** Signs of slowness within this time of each other belong to the same incident. */
  static final long SLOW_GAP_NANOS = 60 * SECOND;

  /** Members that start within this time of each other count as a cluster startup. */
  private static final long STARTUP_NANOS = 30 * SECOND;

  /** For this long after the first election, members are still connecting to each other. */
  private static final long SETTLED_NANOS = 2 * SECOND;

  /** The largest realistic cluster size. A higher count comes from garbage input. */
  private static final int MAX_VOTERS = 9;

  private final ElectionTiming timing;
  private final boolean excerpt;
  private final boolean causes;

  /**
   * Creates an instance that finds the incidents of one cluster.
   *
   * @param timing the cluster's heartbeat interval and election timeout
   * @param excerpt whether the input is only a few log lines about a problem. If so, mild symptoms
   *     also count
   * @param causes whether to look for causes, which never decide whether there is an incident
   */
  public IncidentFinder(ElectionTiming timing, boolean excerpt, boolean causes) {
    this.causes = causes;
    this.timing = timing;
    this.excerpt = excerpt;
  }

  /**
   * Returns the members' states, and a claim for each stretch of trouble, oldest first.
   *
   * @param store the events, with members identified by name
   * @param members the members whose logs or metrics were read
   * @param others the members that have no logs or metrics, but that other members mention
   * @param controlPlane the events of API servers and controllers. They can confirm a restore from
   *     a snapshot
   */
  public Found judge(
      EventStore store,
      List<MemberCoverage> members,
      List<UnreadMember> others,
      List<Event> controlPlane) {
    Set<String> voters = voters(members, others);
    List<Event> all =
        RestartLoops.mark(EmptyStarts.replace(store.events(), members, voters.size()));
    LeadershipHistory leaders = new LeadershipHistory(all, LEADERSHIP_GAP_NANOS);
    Changes changes = Changes.of(store, all, members, controlPlane, voters);
    FirstStarts firstStarts =
        new FirstStarts(
            IncidentEvents.where(emptyStarts(store), start -> !changes.joins.added(start.member())),
            members);
    List<Event> events = new ArrayList<>(firstStarts.withFailures(changes.events, others));
    events.removeAll(LeadershipHistory.lateLeaderLosses(events));
    events.removeAll(excerpt ? Set.of() : SlownessFilter.strayHandshakes(events));
    Set<String> neverStarted = AddedMembers.neverStarted(events, members);
    events.removeAll(new Restores(events, controlPlane, members, voters.size()).harmless());
    Set<Event> waiting = firstStarts.waiting(events);
    events.removeAll(startupEvents(new EventTimeline(events), members));
    events.removeAll(waiting);
    events.removeAll(singleVoterElections(new EventTimeline(events)));
    EventTimeline timeline = new EventTimeline(events);
    List<MemberPeriod> periods =
        periods(
            all,
            Stream.concat(events.stream(), changes.restarts.stream()).toList(),
            members,
            voters);
    List<Harm> outages =
        Timeline.of(periods, voters.size()).harms().stream()
            .filter(
                each -> each.is(Harm.Kind.LEADER_LOST, Harm.Kind.NO_LEADER, Harm.Kind.NO_QUORUM))
            .filter(each -> hasLeaderLoss(each, timeline))
            .toList();
    List<Claim> incidents = new ArrayList<>(LoggedFailures.claims(all));
    Set<Event> taken = Collections.newSetFromMap(new IdentityHashMap<>());
    List<Event> anchors =
        Events.timed(events.stream().filter(event -> event.type().ofLeadership()).toList());
    Cluster cluster =
        new Cluster(
            leaders,
            members,
            others,
            voters.size(),
            neverStarted,
            outages,
            changes.joins,
            new EventHistory(events));
    List<TimeRange> atStake = spans(anchors, outages, LEADERSHIP_GAP_NANOS);
    extendUnfinishedElection(atStake, events);
    for (TimeRange span : atStake) {
      List<Event> allEvents =
          new ArrayList<>(
              timeline.within(span.fromNanos() - BEFORE_NANOS, span.toNanos() + AFTER_NANOS));
      // etcd logs an fdatasync only when it ends. So a very long fdatasync can start before the
      // election and be logged much later.
      timeline
          .within(span.toNanos() + AFTER_NANOS + 1, span.toNanos() + LONGEST_SYNC_NANOS)
          .stream()
          .filter(event -> event.type() == EventType.SLOW_FDATASYNC)
          .filter(event -> event.fromNanos() > span.toNanos() + AFTER_NANOS)
          .filter(event -> event.begunNanos() <= span.toNanos())
          .forEach(allEvents::add);
      Claim election = incident(span, allEvents, cluster, Kind.LEADERSHIP);
      // A stall that does not explain the election is still an incident of its own.
      allEvents.stream()
          .filter(event ->
              !event.is(EventType.SLOW_FDATASYNC)
                  || Culprit.of(election.suspects(), null).isPresent())
          .forEach(taken::add);
      incidents.add(election);
    }
    Map<String, List<TimeRange>> syncs = new HashMap<>();
    for (Event sync :
        IncidentEvents.where(
            events, event -> event.is(EventType.SLOW_FDATASYNC) && taken.contains(event))) {
      syncs
          .computeIfAbsent(sync.member(), _ -> new ArrayList<>())
          .add(new TimeRange(sync.begunNanos(), sync.toNanos() + SECOND));
    }
    syncs.replaceAll((_, times) -> joined(times, 0));
    SlownessFilter signs = new SlownessFilter(events, timing, excerpt);
    List<Event> slow =
        Events.timed(
            events.stream()
                .filter(event -> !taken.contains(event) && signs.isSymptom(event))
                .filter(
                    event -> !isAftermath(atStake, event, timeline) && !waitedForDisk(syncs, event))
                .toList());
    EventTimeline symptoms = new EventTimeline(slow);
    for (TimeRange span :
        whileSlow(spans(slow, List.of(), SLOW_GAP_NANOS), timeline).stream()
            .flatMap(each -> splitBeforeExit(each, symptoms, timeline))
            .toList()) {
      // Include two kinds of events from outside the slow period. The first is a snapshot that a
      // client saved earlier, because the disk writes that snapshot with a delay. The second is a
      // leadership transfer that fixes the problem, because it often comes after the last symptom.
      List<Event> allEvents =
          timeline.within(span.fromNanos() - SLOW_GAP_NANOS, span.toNanos() + AFTER_NANOS).stream()
              .filter(event -> !taken.contains(event))
              .filter(event ->
                  (event.is(EventType.SNAPSHOT_SAVED) && event.fromNanos() <= span.toNanos())
                      || (event.is(EventType.LEADER_MOVED) && event.toNanos() >= span.fromNanos())
                      || (event.is(EventType.COMPACTION)
                          && span.overlaps(event.begunNanos(), event.toNanos() + SECOND))
                      || event.within(span.fromNanos(), span.toNanos()))
              .toList();
      // Whether there is an incident never depends on its cause.
      if (!signs.onlyOneShortWait(allEvents)) {
        incidents.add(incident(span, allEvents, cluster, Kind.SLOW));
      }
    }
    incidents.sort((one, other) -> Long.compare(one.time().fromNanos(), other.time().fromNanos()));
    return new Found(
        new Observations(periods, incidents, voters.size()),
        IncidentEvents.where(
            changes.events,
            event -> event.is(EventType.JOINED, EventType.LEFT, EventType.LEADER_MOVED)));
  }

  /**
   * Returns the members' states. A peer does not count as missing while it joins or leaves, but it
   * does during a restart, because two harmless restarts may overlap.
   *
   * @param all the events of the logs
   * @param remaining the events that are not part of a first start or of a planned change
   */
  private static List<MemberPeriod> periods(
      List<Event> all, List<Event> remaining, List<MemberCoverage> members, Set<String> voters) {
    if (voters.size() > MAX_VOTERS) {
      return List.of();
    }
    Predicate<Event> ofLife =
        event ->
            event.is(
                EventType.STARTED,
                EventType.STOPPED,
                EventType.PEER_ACTIVE,
                EventType.PEER_INACTIVE,
                EventType.CONNECTION_CLOSED,
                EventType.LEADER_FOUND,
                EventType.LEADER_LOST);
    List<Event> events =
        Stream.concat(all.stream().filter(ofLife), remaining.stream().filter(ofLife.negate()))
            .toList();
    return Stream.concat(
            LoggedPeriods.of(events, members).stream(),
            ServicePeriods.leaderless(remaining).stream())
        // Members that have left do not count for the quorum.
        .filter(period ->
            period.is(State.STOPPED)
                || (voters.contains(period.member()) && voters.contains(period.seenBy())))
        .toList();
  }

  /** A member's exit cannot have caused the slowness that was over well before it. */
  private static Stream<TimeRange> splitBeforeExit(
      TimeRange span, EventTimeline symptoms, EventTimeline timeline) {
    Event exit =
        timeline.within(span.fromNanos(), span.toNanos()).stream()
            .filter(each -> each.is(EventType.DIED, EventType.REFUSED))
            .findFirst()
            .orElse(null);
    if (exit == null) {
      return Stream.of(span);
    }
    List<TimeRange> runs =
        spans(symptoms.within(span.fromNanos(), span.toNanos()), List.of(), LEADERSHIP_GAP_NANOS);
    int next = EventTimeline.first(runs.size(), i -> runs.get(i).toNanos() >= exit.fromNanos());
    return next == 0 || next == runs.size()
        ? Stream.of(span)
        : Stream.of(
            new TimeRange(span.fromNanos(), runs.get(next - 1).toNanos()),
            new TimeRange(Math.min(exit.fromNanos(), runs.get(next).fromNanos()), span.toNanos()));
  }

  /** Extends each period for as long as requests stay slow, although too little for an incident. */
  private List<TimeRange> whileSlow(List<TimeRange> spans, EventTimeline timeline) {
    List<Event> slow =
        IncidentEvents.where(
            timeline.all(),
            each ->
                SlownessFilter.ofRequests(each)
                    && !each.origin().metrics()
                    && each.atLeastSeconds() * 1e9 >= timing.lateHeartbeatNanos());
    List<TimeRange> runs = spans(slow, List.of(), AFTER_NANOS / 2);
    List<TimeRange> extended = new ArrayList<>();
    for (TimeRange span : spans) {
      int next = EventTimeline.first(runs.size(), i -> runs.get(i).toNanos() >= span.toNanos());
      boolean goesOn = next < runs.size() && runs.get(next).fromNanos() <= span.toNanos();
      extended.add(goesOn ? new TimeRange(span.fromNanos(), runs.get(next).toNanos()) : span);
    }
    return joined(extended, SLOW_GAP_NANOS);
  }

  /** Moves the start of an election back to the first of the slow requests that led up to it. */
  private static TimeRange sinceSlow(TimeRange span, List<Event> allEvents) {
    List<TimeRange> parts = new ArrayList<>(List.of(span));
    IncidentEvents.logged(allEvents).stream()
        .filter(each -> SlownessFilter.ofRequests(each) && each.trouble())
        .filter(each -> each.begunNanos() < span.fromNanos())
        .forEach(each -> parts.add(new TimeRange(each.begunNanos(), each.toNanos())));
    return new TimeRange(joined(parts, 2 * SECOND).getLast().fromNanos(), span.toNanos());
  }

  /**
   * What the events show.
   *
   * @param planned the members that joined or left, and the requested leadership transfers,
   *     earliest first
   */
  public record Found(Observations observations, List<Event> planned) {}

  /**
   * The planned changes of a cluster.
   *
   * @param events all events in time order, without those of restarts, and with one summary in
   *     place of each other planned change
   * @param restarts the events of the restarts that did no harm
   */
  private record Changes(List<Event> events, List<Event> restarts, Joins joins) {

    static Changes of(
        EventStore store,
        List<Event> all,
        List<MemberCoverage> members,
        List<Event> controlPlane,
        Set<String> voters) {
      List<Event> moved = PlannedMoves.replace(all, members);
      Joins joins = new Joins(Removals.replace(moved, emptyStarts(store)), members);
      List<Event> joined = joins.replace(voters.size());
      List<MemberPeriod> periods = new ArrayList<>(periods(all, joined, members, voters));
      periods.addAll(ServicePeriods.requests(joined));
      periods.addAll(ServicePeriods.requests(controlPlane));
      // The only member's restart stops the cluster.
      List<Restart> restarts =
          voters.size() < 2 ? List.of() : Timeline.of(periods, voters.size()).restarts();
      List<Event> events = RestartEvents.remove(joined, restarts);
      Set<Event> kept = Collections.newSetFromMap(new IdentityHashMap<>());
      kept.addAll(events);
      return new Changes(
          events, IncidentEvents.where(joined, event -> !kept.contains(event)), joins);
    }
  }

  private static List<Event> emptyStarts(EventStore store) {
    return IncidentEvents.where(store.events(), event -> event.is(EventType.STARTED_EMPTY));
  }

  private static Set<String> voters(List<MemberCoverage> members, List<UnreadMember> others) {
    Set<String> voters = new HashSet<>();
    members.forEach(member -> voters.add(member.member()));
    others.forEach(member -> voters.add(member.name()));
    return voters;
  }

  /**
   * Extends the time range of the last election if that election is unfinished, which means that no
   * log or metric shows a new leader. The extended range includes the events that follow soon
   * afterward.
   */
  private static void extendUnfinishedElection(List<TimeRange> atStake, List<Event> events) {
    if (atStake.isEmpty()) {
      return;
    }
    TimeRange last = atStake.getLast();
    boolean campaigned =
        events.stream()
            .anyMatch(event ->
                event.is(EventType.CAMPAIGN) && event.within(last.fromNanos(), last.toNanos()));
    List<Event> later =
        events.stream().filter(event -> event.fromNanos() >= last.fromNanos()).toList();
    if (campaigned
        && later.stream()
            .noneMatch(event -> event.is(EventType.LEADER_FOUND, EventType.BECAME_LEADER))) {
      later.stream()
          .map(Event::time)
          .filter(time -> time.toNanos() <= last.toNanos() + AFTER_NANOS)
          .reduce(TimeRange::and)
          .ifPresent(rest -> atStake.set(atStake.size() - 1, last.and(rest)));
    }
  }

  /**
   * Returns whether the event is only an effect of a leadership incident shortly before it.
   * Requests finish late then, and connections that were stuck are closed and replaced.
   */
  private static boolean isAftermath(List<TimeRange> atStake, Event event, EventTimeline timeline) {
    int next =
        EventTimeline.first(atStake.size(), i -> atStake.get(i).toNanos() >= event.fromNanos());
    return next > 0
        && event.toNanos() < atStake.get(next - 1).toNanos() + SLOW_GAP_NANOS
        && (SlownessFilter.ofRequests(event) || reconnectedAtOnce(event, timeline));
  }

  private static boolean reconnectedAtOnce(Event lost, EventTimeline timeline) {
    return lost.is(EventType.CONNECTION_CLOSED, EventType.STREAM_LOST, EventType.PEER_INACTIVE)
        && timeline.within(lost.toNanos(), lost.toNanos() + SECOND).stream()
            .anyMatch(back ->
                back.is(EventType.PEER_ACTIVE)
                    && back.member().equals(lost.member())
                    && back.peer().equals(lost.peer()));
  }

  /** Returns whether a request waited for an fdatasync that belongs to another incident. */
  private static boolean waitedForDisk(Map<String, List<TimeRange>> syncs, Event event) {
    List<TimeRange> times = syncs.getOrDefault(event.member(), List.of());
    int next = EventTimeline.first(times.size(), i -> times.get(i).toNanos() >= event.fromNanos());
    return SlownessFilter.ofRequests(event)
        && next < times.size()
        && times.get(next).fromNanos() <= event.toNanos();
  }

  /** The known members and the leadership history of the cluster. */
  private record Cluster(
      LeadershipHistory leaders,
      List<MemberCoverage> members,
      List<UnreadMember> others,
      int voters,
      Set<String> neverStarted,
      List<Harm> outages,
      Joins joins,
      EventHistory history) {

    /** Returns the worst time without a leader in an incident, or null if there is none. */
    @Nullable Harm outage(TimeRange span) {
      int first =
          EventTimeline.first(outages.size(), i -> !outages.get(i).from().isBefore(span.from()));
      return Harm.worst(
              outages.subList(first, outages.size()).stream()
                  .takeWhile(outage -> !outage.from().isAfter(span.to())))
          .orElse(null);
    }
  }

  /** Returns whether a log shows that an outage cost a running member its leader. */
  private static boolean hasLeaderLoss(Harm outage, EventTimeline timeline) {
    TimeRange time = TimeRange.of(outage.from(), outage.to());
    return timeline.within(time.fromNanos(), time.toNanos()).stream()
        .anyMatch(event -> event.type().ofLeadership());
  }

  /**
   * Returns the time ranges of the events and outages, merging those that are at most {@code gap}
   * apart.
   */
  private static List<TimeRange> spans(List<Event> anchors, List<Harm> outages, long gap) {
    List<TimeRange> parts = new ArrayList<>();
    for (Event anchor : anchors) {
      // A start event's time range begins at the last log line of the previous process. Use only
      // the end of that range, because it is unclear when the previous process exited.
      long from = anchor.type() == EventType.STARTED ? anchor.toNanos() : anchor.fromNanos();
      parts.add(new TimeRange(from, anchor.toNanos()));
    }
    outages.forEach(outage -> parts.add(TimeRange.of(outage.from(), outage.to())));
    return joined(parts, gap);
  }

  /** Sorts the time ranges and merges those that are at most {@code gap} apart. */
  private static List<TimeRange> joined(List<TimeRange> parts, long gap) {
    parts.sort(Comparator.comparingLong(TimeRange::fromNanos));
    List<TimeRange> spans = new ArrayList<>();
    for (TimeRange part : parts) {
      TimeRange last = spans.isEmpty() ? null : spans.getLast();
      if (last != null && part.fromNanos() - last.toNanos() <= gap) {
        spans.set(spans.size() - 1, last.and(part));
      } else {
        spans.add(part);
      }
    }
    return spans;
  }

  /**
   * Returns the events of a normal cluster startup, which is not an incident. In a startup, most
   * members start at about the same time and have no earlier events. Then they elect a leader. If
   * they lose that first leader soon afterward, the loss is still an incident.
   */
  private static Set<Event> startupEvents(EventTimeline timeline, List<MemberCoverage> members) {
    Set<Event> startupEvents = Collections.newSetFromMap(new IdentityHashMap<>());
    Set<String> begun = new HashSet<>();
    List<Event> starts =
        timeline.all().stream()
            .filter(event -> event.type() == EventType.STARTED && begun.add(event.member()))
            .toList();
    long first =
        members.stream()
            .mapToLong(member -> member.time().fromNanos())
            .filter(from -> !LineOrder.is(from))
            .min()
            .orElse(Long.MAX_VALUE);
    for (TimeRange span : spans(starts, List.of(), STARTUP_NANOS)) {
      // If the members were connected or had a leader earlier, this is not the startup of a new
      // cluster. That is true even if their logs are very short.
      boolean ranBefore =
          timeline.within(span.fromNanos() - STARTUP_NANOS, span.fromNanos()).stream()
              .anyMatch(event ->
                  event.is(EventType.CONNECTION_CLOSED)
                      || (event.is(EventType.LEADER_FOUND) && event.toNanos() < span.fromNanos()));
      if (first < span.fromNanos() - STARTUP_NANOS || ranBefore) {
        break;
      }
      long started =
          timeline.within(span.fromNanos(), span.toNanos()).stream()
              .filter(event -> event.type() == EventType.STARTED)
              .map(Event::member)
              .distinct()
              .count();
      // Count only the members whose logs or metrics cover this time. For the others, it is unknown
      // whether they started. After a rolling update of pods, each log begins with its own start.
      long covered =
          members.stream()
              .filter(member ->
                  member.time().overlaps(span.fromNanos() - STARTUP_NANOS, span.toNanos()))
              .count();
      boolean restored =
          timeline.within(span.fromNanos(), span.toNanos() + STARTUP_NANOS).stream()
              .anyMatch(event -> event.is(EventType.RESTORED));
      if (Majority.reached(started, (int) covered) && !restored) {
        long elected =
            timeline.within(span.toNanos(), span.toNanos() + STARTUP_NANOS).stream()
                .filter(event -> event.type() == EventType.LEADER_FOUND)
                .mapToLong(Event::toNanos)
                .min()
                .orElse(span.toNanos() + STARTUP_NANOS);
        long settled =
            timeline.within(elected, elected + SETTLED_NANOS).stream()
                .filter(
                    event -> event.type() == EventType.LEADER_LOST && event.fromNanos() > elected)
                .mapToLong(event -> event.fromNanos() - 1)
                .min()
                .orElse(elected + SETTLED_NANOS);
        timeline.within(span.fromNanos() - SECOND, settled).stream()
            .filter(event -> event.toNanos() <= settled && !event.type().stated())
            .filter(event -> !event.is(EventType.SLOW_FDATASYNC, EventType.STOPPED))
            .forEach(startupEvents::add);
      }
    }
    return startupEvents;
  }

  /**
   * Returns the election events of members that are the only voter. These elections are part of a
   * normal start and not a failure.
   */
  private static Set<Event> singleVoterElections(EventTimeline timeline) {
    Set<Event> singleVoterElections = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Event alone : timeline.all()) {
      if (alone.type() == EventType.LEADS_ALONE) {
        timeline.within(alone.fromNanos() - STARTUP_NANOS, alone.toNanos() + SECOND).stream()
            .filter(event -> event.type().ofLeadership() && event.member().equals(alone.member()))
            .forEach(singleVoterElections::add);
      }
    }
    return singleVoterElections;
  }

  private Claim incident(TimeRange span, List<Event> allEvents, Cluster cluster, Kind kind) {
    Harm outage = cluster.outage(span);
    List<String> out =
        outage != null && outage.is(Harm.Kind.NO_QUORUM) ? outage.members() : List.of();
    Event lost =
        IncidentEvents.logged(allEvents).stream()
            .filter(event -> event.is(EventType.LEADER_LOST))
            .filter(event -> !event.peer().isEmpty() && !event.peer().equals(event.member()))
            .filter(
                event -> outage != null && outage.overlaps(event.time().from(), event.time().to()))
            .findFirst()
            .orElse(null);
    String leader = cluster.leaders.before(span.fromNanos());
    IncidentEvidence evidence =
        new IncidentEvidence(
            allEvents,
            new Surroundings(
                cluster.members,
                cluster.voters,
                cluster.neverStarted,
                cluster.joins.pending(span.fromNanos()),
                cluster.history,
                leader,
                span,
                out,
                kind,
                timing));
    int elections = Math.max(elections(allEvents, false), elections(allEvents, true));
    if (elections == 0 && evidence.leaderReplaced()) {
      elections = 1;
    }
    List<Candidate> suspects = causes ? new CauseScorer(evidence).suspects() : List.of();
    List<Event> shown = Events.mostRelevant(allEvents);
    List<Suspect> ranked =
        brokenFirst(downFirst(new Ranking(suspects).suspects(shown), out), evidence);
    return new Claim(
        kind == Kind.LEADERSHIP ? sinceSlow(span, allEvents) : span,
        kind,
        elections,
        causes ? WaitCauses.withAlternatives(ranked, evidence) : ranked,
        new MissingSources(
                cluster.members.stream()
                    .filter(each -> !cluster.history.joinedAfter(each.member(), span))
                    .toList(),
                cluster.others,
                evidence.from(),
                evidence.to())
            .of(suspects, lost, allEvents, leader),
        // A leader that was cut off loses its successor too, and for longer.
        lost == null ? null : evidence.leaderReplaced() ? leader : lost.peer(),
        shown.stream().map(Event::summed).toList(),
        (int) (IncidentEvents.count(allEvents) - IncidentEvents.count(shown)));
  }

  /**
   * Moves the members that exited to the front of the list, if their exits broke the quorum.
   * Another member's problem in the same minute matters less, because fixing that problem does not
   * restore the cluster.
   */
  private static List<Suspect> downFirst(List<Suspect> suspects, List<String> out) {
    if (out.isEmpty() || suspects.isEmpty()) {
      return suspects;
    }
    List<Suspect> down =
        suspects.stream()
            .filter(each -> each.confidence() != null && each.cause().endsProcess())
            .filter(each -> out.contains(each.member()))
            .toList();
    // Keep the order if the first suspect also exited, because its exit may be the reason why the
    // other members are missing. But a member that waits for a quorum is restarted by systemd too.
    Suspect first = suspects.getFirst();
    boolean guessed = onlyDown(first) && first.confidence() == Confidence.LOW;
    return down.size() < out.size() || (first.cause().endsProcess() && !guessed)
        ? suspects
        : Stream.concat(down.stream(), suspects.stream()).distinct().toList();
  }

  /**
   * Moves a member with lost or damaged data to the front, if the first suspect was only down and
   * has restarted. The order matters because the advice is about the first suspect.
   */
  private static List<Suspect> brokenFirst(List<Suspect> suspects, IncidentEvidence evidence) {
    if (suspects.isEmpty()
        || !onlyDown(suspects.getFirst())
        || evidence.of(suspects.getFirst().member(), EventType.STARTED).stream()
            .noneMatch(start -> start.toNanos() >= evidence.began())) {
      return suspects;
    }
    Stream<Suspect> broken =
        suspects.stream()
            .filter(each -> each.confidence() == Confidence.HIGH)
            .filter(each -> each.cause() == Cause.DATA_LOST || each.cause() == Cause.DATA_DAMAGED);
    return Stream.concat(broken, suspects.stream()).distinct().toList();
  }

  private static boolean onlyDown(Suspect suspect) {
    return suspect.cause() == Cause.MEMBER_DOWN || suspect.cause() == Cause.STOPPED;
  }

  /**
   * Counts the elections in the metrics if {@code metrics} is true, and in the logs otherwise. The
   * two are counted separately because both show the same elections.
   */
  private static int elections(List<Event> allEvents, boolean metrics) {
    return (int)
        allEvents.stream()
            .filter(event -> event.type() == EventType.BECAME_LEADER)
            .filter(event -> event.origin().metrics() == metrics)
            .count();
  }
}
