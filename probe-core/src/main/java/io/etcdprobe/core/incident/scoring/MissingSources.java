package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.incident.MissingInput;
import io.etcdprobe.core.incident.MissingInput.Kind;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import io.etcdprobe.core.incident.evidence.UnreadMember;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Determines which additional logs and metrics would help to identify the cause of an incident.
 *
 * @param from the start of the incident, including the events that led to it
 */
record MissingSources(List<MemberCoverage> members, List<UnreadMember> others, long from, long to) {

  /** The maximum number of logs to ask for, because users will not fetch more at once. */
  private static final int MAX_LOGS = 2;

  /**
   * Two suspects count as equally likely if their {@link Candidate#share} values differ by less
   * than this.
   */
  private static final double ALIKE = 0.01;

  /**
   * The causes that are easier to identify with metrics. Logs state all other causes directly, so
   * metrics are not needed for those.
   */
  private static final Set<Cause> SLOWNESS =
      Collections.unmodifiableSet(
          EnumSet.of(
              Cause.DISK_SLOW,
              Cause.DISK_STALL,
              Cause.CPU_STARVED,
              Cause.NETWORK_SLOW,
              Cause.NETWORK_LOSS,
              Cause.NETWORK_PARTITION,
              Cause.MEMBER_DOWN,
              Cause.MAINTENANCE,
              Cause.OVERLOAD));

  /**
   * Describes the logs and metrics that are missing, most useful first.
   *
   * @param lost the first loss of another member as the leader; null if there is none
   * @param events the events of the incident
   * @param leader the leader before the incident; empty if unknown
   */
  List<MissingInput> of(
      List<Candidate> suspects, @Nullable Event lost, List<Event> events, String leader) {
    Candidate first = suspects.isEmpty() ? null : suspects.getFirst();
    boolean named = first != null && first.share() >= Candidate.NAMED;
    boolean sure = first != null && first.share() >= Candidate.SURE;
    if (!sure && lost != null && members.stream().noneMatch(each -> showsLeader(each, lost))) {
      return List.of(logOf(lost.peer()));
    }
    if (!sure && first != null && unread(first.member())) {
      return suspects.stream()
          .filter(suspect -> first.share() - suspect.share() < ALIKE)
          .map(Candidate::member)
          .filter(this::unread)
          .distinct()
          .limit(MAX_LOGS)
          .map(member -> identityOf(member, events).orElse(logOf(member)))
          .toList();
    }
    List<MissingInput> missing = new ArrayList<>();
    if (!named) {
      concerned(events, leader).stream().limit(MAX_LOGS).forEach(missing::add);
      if (missing.isEmpty()
          && events.stream().anyMatch(event -> event.is(EventType.NOT_PUBLISHED))) {
        missing.add(MissingInput.of(Kind.STARTUP_LOG));
      }
      if (events.stream().anyMatch(event -> event.is(EventType.CONTAINER_KILLED))) {
        missing.add(MissingInput.of(Kind.CONTAINER_NAME));
      }
    }
    if (first != null && !SLOWNESS.contains(first.cause())) {
      return missing;
    }
    add(
        missing,
        Kind.LOGS_OR_METRICS,
        member -> !member.logs(from, to) && !member.measured(from, to));
    if (!sure) {
      add(missing, Kind.METRICS, member -> !member.measured(from, to));
      add(missing, Kind.LOGS, member -> !member.logs(from, to));
    }
    return missing;
  }

  /**
   * Returns the unread logs that might explain the incident. These are from the leader if other
   * members waited for it, and any member that was unreachable or campaigned.
   */
  private Set<MissingInput> concerned(List<Event> events, String leader) {
    SequencedSet<MissingInput> concerned = new LinkedHashSet<>();
    // Only a leader sends heartbeats, so a late heartbeat means that the leader's log or metrics
    // were read.
    boolean leaderRead = events.stream().anyMatch(event -> event.is(EventType.LATE_HEARTBEAT));
    for (Event event : events) {
      switch (event.type()) {
        case SLOW_READ_INDEX, SLOW_REQUEST -> {
          if (leader.isEmpty() && members.size() == 1 && !leaderRead) {
            concerned.add(MissingInput.of(Kind.LEADER_LOG));
          } else if (event.type() == EventType.SLOW_READ_INDEX && !event.member().equals(leader)) {
            unreadLog(leader).ifPresent(concerned::addFirst);
          }
        }
        case VOTE_IGNORED, HIGHER_TERM, UNREACHABLE, REFUSED, PEER_OUT, UNKNOWN_PEER ->
            unreadLog(event.peer()).ifPresent(concerned::add);
        default -> {
          // Other events do not point to another member.
        }
      }
    }
    if (events.stream().anyMatch(event -> event.is(EventType.CAMPAIGN))
        && events.stream()
            .noneMatch(event -> event.is(EventType.LEADER_FOUND, EventType.BECAME_LEADER))) {
      // The election produced no leader, so ask for the logs of the members that did not vote.
      others.forEach(other -> unreadLog(other.name()).ifPresent(concerned::add));
      if (concerned.remove(MissingInput.of(Kind.LEADER_LOG)) && others.isEmpty()) {
        concerned.add(MissingInput.of(Kind.OTHER_LOG));
      }
    }
    return concerned;
  }

  private Optional<MissingInput> unreadLog(String member) {
    return !member.isEmpty() && unread(member) ? Optional.of(logOf(member)) : Optional.empty();
  }

  private static boolean showsLeader(MemberCoverage member, Event lost) {
    return member.member().equals(lost.peer())
        && (member.logs(lost.fromNanos()) || member.measured(lost.fromNanos(), lost.toNanos()));
  }

  private boolean unread(String member) {
    return !member.equals(Finding.CLUSTER)
        && members.stream().noneMatch(known -> known.member().equals(member));
  }

  /**
   * Returns a request to look up the name for a member ID. It is returned only if one of the logs
   * may belong to that member. A log may belong to the member if it has no member ID of its own and
   * does not mention the member as a peer.
   */
  private Optional<MissingInput> identityOf(String member, List<Event> events) {
    if (others.stream()
        .noneMatch(other -> other.name().equals(member) && other.id().startsWith(member))) {
      return Optional.empty();
    }
    Set<String> peers =
        events.stream()
            .filter(event -> event.peer().equals(member))
            .map(Event::member)
            .collect(Collectors.toSet());
    List<String> unidentified =
        members.stream()
            .filter(known -> known.id() == null && known.log() != null)
            .map(MemberCoverage::member)
            .filter(name -> !peers.contains(name) && !name.equals(MemberCoverage.UNKNOWN))
            .toList();
    return unidentified.isEmpty() || peers.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new MissingInput(
                Kind.MEMBER_NAME,
                Stream.concat(Stream.of(member), unidentified.stream()).toList()));
  }

  private MissingInput logOf(String member) {
    String place =
        others.stream()
            .filter(other -> other.name().equals(member))
            .map(UnreadMember::place)
            .findFirst()
            .orElse(member);
    return MissingInput.of(Kind.LOG, place);
  }

  private void add(List<MissingInput> missing, Kind kind, Predicate<MemberCoverage> lacks) {
    List<String> names = members.stream().filter(lacks).map(MemberCoverage::member).toList();
    if (!names.isEmpty()) {
      missing.add(new MissingInput(kind, names));
    }
  }
}
