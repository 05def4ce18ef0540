package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.attribution.keys.SlowRequests;
import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.incident.Incident.Kind;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.Events;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Scores the possible explanations of one incident. Each piece of evidence has a weight, which is
 * added to the score of every explanation that fits the evidence. The score is the logarithm of the
 * explanation's odds. An explanation's share is its odds divided by the total odds. The total also
 * includes one extra explanation: "the logs and metrics do not show the cause".
 *
 * <p>The weights are round numbers. Strong evidence, such as a process exit or a logged fdatasync
 * of 1s or more, has a high weight. Weak evidence, such as a slow request, has a low weight. The
 * weights were tuned by injecting faults into real clusters (see the module {@code lab}).
 */
final class CauseScorer {

  private static final double NOTHING = 2;
  private static final double DECISIVE = 6;
  private static final double STRONG = 4;
  private static final double MEDIUM = 2;
  private static final double WEAK = 1;

  /**
   * The minimum share that an explanation needs to be shown to the user. See {@link
   * Candidate#share}.
   */
  private static final double SHOWN = 0.05;

  private static final int SUSPECTS = 5;
  private static final int OVERLOAD_REQUESTS = 20;

  /**
   * The minimum number of large list requests that indicates overload. A few are normal, because
   * each client lists its watched resources at startup.
   */
  private static final int OVERLOAD_LISTS = 5;

  /** Reasons for a running member to be slow. */
  private static final Set<Cause> STALLS =
      EnumSet.of(Cause.DISK_STALL, Cause.SHARED_STALL, Cause.CPU_STARVED, Cause.UNRESPONSIVE);

  /**
   * The two disk causes. Both can be true at once, because a slow disk often stalls too. So
   * evidence for one does not count against the other.
   */
  private static final Set<Cause> DISK = EnumSet.of(Cause.DISK_SLOW, Cause.DISK_STALL);

  /** Causes that are inferred from missing responses, which an error can cause as well. */
  private static final Set<Cause> INFERRED =
      EnumSet.of(
          Cause.CPU_STARVED,
          Cause.UNRESPONSIVE,
          Cause.NETWORK_PARTITION,
          Cause.NETWORK_LOSS,
          Cause.NETWORK_SLOW);

  private record Explanation(String member, Cause cause) {}

  /** The evidence for one explanation, and its total weight. */
  private static final class Case {
    private double odds;
    private final Set<Event> evidence = new LinkedHashSet<>();

    private long last() {
      return evidence.stream().mapToLong(Event::toNanos).max().orElse(0);
    }

    private boolean died() {
      return evidence.stream().anyMatch(event -> event.is(EventType.DIED));
    }
  }

  /** etcd logs a failed probe of a peer every 5s (rafthttp/probing_status.go). */
  private static final long SAME_TIME_NANOS = 5_000_000_000L;

  /** A member that has started needs up to this long to catch up. */
  private static final long RECOVERY_NANOS = 15_000_000_000L;

  private final IncidentEvidence incident;
  private final Map<Explanation, Case> cases = new LinkedHashMap<>();

  CauseScorer(IncidentEvidence incident) {
    this.incident = incident;
    for (String member : incident.members()) {
      volume(member);
      down(member);
      disk(member);
      cpu(member);
      defragmentation(member);
      compaction(member);
      applying(member);
    }
    WaitCauses.weigh(incident, this::add);
    PathCauses.weigh(incident, this::add);
    StatedCauses.weigh(incident, this::add);
    incident.members().forEach(this::rankPausesBeforeDisk);
    cluster();
    sharedStorage();
    incident.members().forEach(this::rejectedMemberRuns);
    expiredCertificates();
    failedLookups();
    restore();
    wholeClusterDown();
    rankStatedErrorsFirst();
    rankStallBeforeDeadFollower();
    rankFatalErrorBeforeQuota();
  }

  /**
   * Returns a small extra weight for repeated events. The weight is capped, because 100 events are
   * not 100 times stronger evidence than one event.
   */
  private static double several(List<Event> events) {
    return several(IncidentEvidence.count(events));
  }

  private static double several(long count) {
    return Math.min(MEDIUM, Math.log(Math.max(1, count)) / 2);
  }

  private void add(String member, Cause cause, double weight, List<Event> evidence) {
    if (evidence.isEmpty() && weight > 0) {
      return;
    }
    Case each = cases.computeIfAbsent(new Explanation(member, cause), key -> new Case());
    each.odds += weight;
    each.evidence.addAll(evidence);
  }

  private void volume(String member) {
    add(
        member,
        Cause.DISK_FULL,
        DECISIVE + WEAK,
        incident.of(member, EventType.VOLUME_FULL, EventType.NO_SEGMENT));
  }

  private void down(String member) {
    List<Event> ends =
        Events.withoutEarlierErrors(
            incident.own(member, EventType.STOPPED, EventType.DIED, EventType.OUT_OF_MEMORY));
    List<Event> failed = incident.own(member, EventType.FAILED_START);
    List<Event> starts = failed.isEmpty() ? incident.own(member, EventType.STARTED) : failed;
    List<Event> missed =
        incident.about(member, EventType.STREAM_LOST, EventType.PEER_INACTIVE, EventType.REFUSED);
    Cause cause = StatedCauses.end(incident, member);
    if (cause == Cause.STOPPED && wasBackEarly(ends, starts)) {
      add(member, cause, WEAK, ends);
      return;
    }
    add(member, cause, STRONG + WEAK, ends.isEmpty() ? starts : ends);
    add(member, cause, STRONG, failed);
    add(member, cause, MEDIUM, incident.of(member, EventType.UNANSWERED));
    add(member, cause, MEDIUM + WEAK, incident.refused(member));
    add(member, cause, MEDIUM + WEAK, incident.closedBy(member));
    add(member, cause, STRONG, incident.gone(member));
    if (incident.ended(member)) {
      add(member, cause, WEAK, starts);
      add(member, cause, WEAK, missed);
    }
  }

  /** Returns whether a member ran again for most of the incident, and so did not cause that. */
  private boolean wasBackEarly(List<Event> ends, List<Event> starts) {
    long ended = ends.stream().mapToLong(Event::toNanos).max().orElse(Long.MAX_VALUE);
    long back = starts.stream().mapToLong(Event::toNanos).max().orElse(Long.MIN_VALUE);
    long after = incident.time().toNanos() - back;
    return back > ended && after > RECOVERY_NANOS && 2.0 * after > incident.time().nanos();
  }

  private void disk(String member) {
    List<Event> late = incident.late(member);
    List<Event> all = incident.longEnough(incident.slowSyncs(member), late);
    List<Event> syncs = incident.whileItLed(member, all);
    if (syncs.isEmpty() && !all.isEmpty()) {
      add(member, Cause.DISK_STALL, WEAK, all);
      return;
    }
    if (!syncs.isEmpty()) {
      List<Event> saved = incident.savedBefore(member, syncs);
      Cause cause = saved.isEmpty() ? Cause.DISK_STALL : Cause.MAINTENANCE;
      double worst = IncidentEvidence.worst(syncs);
      double risky = incident.timing().leadershipAtRiskNanos() / 1e9;
      double weight =
          worst >= risky
              ? STRONG
              : worst >= 2 * incident.timing().heartbeatNanos() / 1e9 ? MEDIUM + WEAK : WEAK;
      add(member, cause, weight + several(syncs), syncs);
      add(
          member,
          cause,
          incident.led(member) || incident.neededByLeader(member) ? MEDIUM : 0,
          syncs);
      add(member, cause, WEAK / 2, incident.of(member, EventType.SLOW_COMMIT));
      add(member, cause, WEAK, late);
      add(member, cause, incident.alsoRoundTrips(member) ? -STRONG : 0, syncs);
      add(member, cause, WEAK, saved);
      return;
    }
    if (!late.isEmpty()) {
      double weight = incident.noSlowSyncLogged(member, late) ? MEDIUM - WEAK / 4 : MEDIUM;
      add(
          member,
          Cause.DISK_STALL,
          incident.slowDiskWouldShow(member) ? -MEDIUM : weight + several(late) / 2,
          late);
    }
    add(member, Cause.DISK_STALL, WEAK / 2, incident.of(member, EventType.SLOW_COMMIT));
  }

  private void cpu(String member) {
    List<Event> late = incident.late(member);
    if (incident.ended(member)) {
      return;
    }
    boolean slowDisk = !incident.longEnough(incident.slowSyncs(member), late).isEmpty();
    if (!late.isEmpty()) {
      double unmeasured = incident.noSlowSyncLogged(member, late) ? MEDIUM : WEAK + WEAK / 2;
      double weight = slowDisk ? 0 : incident.slowDiskWouldShow(member) ? STRONG : unmeasured;
      add(member, Cause.CPU_STARVED, weight + several(late) / 2, late);
    }
    if (slowDisk && incident.alsoRoundTrips(member)) {
      List<Event> evidence = new ArrayList<>(incident.of(member, EventType.SLOW_ROUND_TRIP));
      evidence.addAll(late);
      add(member, Cause.CPU_STARVED, STRONG + MEDIUM, evidence);
    }
    List<Event> silent = incident.silent(member);
    add(member, Cause.CPU_STARVED, slowDisk ? 0 : MEDIUM, silent);
    List<Event> unaware = incident.unaware(member);
    List<Event> hostErrors = unaware.isEmpty() ? List.of() : incident.hostSilent(member);
    if (!hostErrors.isEmpty()) {
      // A firewall that rejects connections gives the same errors, but its member logs no effect.
      Cause cause = incident.loggedBacklog(member) ? Cause.UNRESPONSIVE : Cause.MEMBER_DOWN;
      add(member, cause, DECISIVE, hostErrors);
      return;
    }
    add(member, Cause.CPU_STARVED, slowDisk ? 0 : STRONG, unaware);
    // TLS handshakes with this member timed out. This is not strong evidence of CPU starvation,
    // because a link that drops large packets causes the same timeouts.
    add(member, Cause.CPU_STARVED, slowDisk ? 0 : MEDIUM + WEAK, incident.acceptedOnly(member));
    add(member, Cause.CPU_STARVED, slowDisk ? 0 : STRONG, incident.noticedReplacementLate(member));
    // The member read messages late, so its process was paused. This counts as CPU starvation only
    // if its log shows no fdatasync of 1s or more.
    add(member, Cause.CPU_STARVED, slowDisk ? 0 : STRONG, incident.readLate(member));
    add(member, Cause.CPU_STARVED, WEAK / 2, incident.of(member, EventType.UNANSWERED));
  }

  private void defragmentation(String member) {
    List<Event> rewrites =
        IncidentEvents.where(
            incident.of(member, EventType.DEFRAGMENTATION),
            event -> !(event.atLeastSeconds() < 0.5));
    if (!rewrites.isEmpty()) {
      List<Event> slow =
          incident.of(
              member, EventType.LATE_HEARTBEAT, EventType.SLOW_REQUEST, EventType.SLOW_APPLY);
      add(member, Cause.DEFRAGMENTATION, STRONG, rewrites);
      add(member, Cause.DEFRAGMENTATION, WEAK, slow);
    }
  }

  /**
   * Scores the changes that the member applied slowly. The delay depends only on this member,
   * because the cluster has already committed the changes. The member then applies them in a single
   * loop.
   */
  private void applying(String member) {
    List<Event> slow =
        IncidentEvents.where(
            incident.of(member, EventType.SLOW_APPLY),
            event -> event.atLeastSeconds() >= Event.NOTICEABLE_SECONDS);
    if (incident.kind() == Kind.SLOW && incident.slowSyncs(member).isEmpty()) {
      if (incident.slowDiskWouldShow(member)) {
        add(member, Cause.OVERLOAD, MEDIUM + WEAK, slow);
      } else {
        // The disk may be the cause here. Applying a change also waits for database commits, and
        // etcd does not log slow commits.
        boolean disk = incident.history().slowDisk(member) || !showsLoad(member);
        add(member, Cause.OVERLOAD, disk ? WEAK + WEAK / 2 : MEDIUM, slow);
        add(member, Cause.DISK_STALL, disk ? MEDIUM : WEAK + WEAK / 2, slow);
      }
      // A long compaction means either many revisions to remove or slow commits.
      List<Event> compactions =
          IncidentEvents.where(
              incident.of(member, EventType.COMPACTION),
              event -> event.atLeastSeconds() >= SlownessFilter.LONG_COMPACTION_SECONDS);
      add(member, Cause.OVERLOAD, MEDIUM, compactions);
      add(member, Cause.DISK_STALL, WEAK + WEAK / 2, compactions);
    }
  }

  /** Returns whether a member was slow for many requests, or for large ones. */
  private boolean showsLoad(String member) {
    List<Event> slow = incident.of(member, EventType.SLOW_APPLY, EventType.SLOW_REQUEST);
    return IncidentEvidence.count(slow) >= OVERLOAD_REQUESTS
        || slow.stream().anyMatch(each -> SlowRequests.anyLarge(each.requests()));
  }

  /** Blames a compaction if requests were slow only while it ran, and the disk was not. */
  private void compaction(String member) {
    List<Event> signs =
        IncidentEvents.where(
            incident.events(), each -> each.member().equals(member) && each.trouble());
    for (Event run : incident.of(member, EventType.COMPACTION)) {
      if (!signs.isEmpty()
          && run.atLeastSeconds() >= Event.NOTICEABLE_SECONDS
          && run.atLeastSeconds() < SlownessFilter.LONG_COMPACTION_SECONDS
          && signs.stream()
              .allMatch(sign ->
                  SlownessFilter.ofRequests(sign)
                      && run.begunNanos() <= sign.toNanos()
                      && sign.begunNanos() <= run.toNanos())) {
        add(
            member,
            Cause.COMPACTION,
            STRONG,
            Stream.concat(Stream.of(run), signs.stream()).toList());
      }
    }
  }

  private void cluster() {
    add(Finding.CLUSTER, Cause.QUOTA, DECISIVE, incident.events(EventType.QUOTA_REACHED));
    Map<String, Long> slow = new HashMap<>();
    List<Event> requests = incident.events(EventType.SLOW_REQUEST, EventType.SLOW_APPLY);
    requests.forEach(event -> slow.merge(event.member(), event.count(), Long::sum));
    long members = slow.values().stream().filter(count -> count >= OVERLOAD_REQUESTS).count();
    if (Majority.reached(members, incident.coverage().size())) {
      add(Finding.CLUSTER, Cause.OVERLOAD, WEAK, requests);
    }
    largeResponses(requests);
  }

  /**
   * Scores overload if many list requests were slow and had responses of several megabytes. This
   * evidence is ignored if the disk or the process was also slow.
   */
  private void largeResponses(List<Event> requests) {
    long large =
        requests.stream().mapToLong(event -> SlowRequests.largeLists(event.requests())).sum();
    if (large >= OVERLOAD_LISTS
        && incident.kind() == Kind.SLOW
        && incident.events(EventType.SLOW_FDATASYNC, EventType.LATE_HEARTBEAT).isEmpty()) {
      add(Finding.CLUSTER, Cause.OVERLOAD, WEAK + several(large), requests);
    }
  }

  /** Combines disk stalls that hit several members in the same seconds into one explanation. */
  private void sharedStorage() {
    List<Event> shared = incident.history().sharedStalls(incident.time());
    Set<String> members = shared.stream().map(Event::member).collect(Collectors.toSet());
    pool(
        Cause.SHARED_STALL,
        // List the leader's stalls first, because they have the most impact.
        shared.stream()
            .sorted(Comparator.comparing((Event stall) -> !incident.led(stall.member())))
            .toList(),
        key ->
            key.cause == Cause.DISK_STALL
                && members.contains(key.member)
                && !incident.slowSyncs(key.member).isEmpty());
  }

  /**
   * Drops "member down" for a member whose certificate is still being rejected, because it runs.
   * Its port refuses connections if it has moved to another address.
   */
  private void rejectedMemberRuns(String member) {
    Explanation down = new Explanation(member, Cause.MEMBER_DOWN);
    Case missing = cases.get(down);
    Case rejected = cases.get(new Explanation(member, Cause.CERTIFICATE));
    if (missing != null
        && rejected != null
        && rejected.last() >= missing.last() - SAME_TIME_NANOS) {
      cases.remove(down);
    }
  }

  /**
   * Combines expired certificates on several members into one explanation. Certificates issued
   * together expire together, which breaks all connections.
   */
  private void expiredCertificates() {
    List<Event> expired = StatedCauses.expiredOnSeveral(incident);
    if (!expired.isEmpty()) {
      cases.keySet().removeIf(key -> key.cause == Cause.NETWORK_PARTITION);
      pool(
          Cause.CERTIFICATE_EXPIRY,
          expired,
          key -> key.cause == Cause.CERTIFICATE || key.cause == Cause.CERTIFICATE_EXPIRY);
    }
  }

  /** Replaces the guesses at why members could not connect with the lookups that failed. */
  private void failedLookups() {
    Map<String, List<Event>> failed = StatedCauses.failedLookups(incident);
    Set<String> apart =
        failed.values().stream()
            .flatMap(List::stream)
            .flatMap(each -> Stream.of(each.member(), each.peer()))
            .collect(Collectors.toSet());
    cases.keySet().removeIf(key -> apart.contains(key.member) && onlyAbsent(key));
    failed.forEach((member, events) -> add(member, Cause.NAME_LOOKUP, DECISIVE, events));
  }

  /** Returns whether an explanation says only that a member was missing, and it may have run. */
  private boolean onlyAbsent(Explanation key) {
    boolean mayRun =
        !incident.ended(key.member) || !incident.of(key.member, EventType.STARTED).isEmpty();
    return key.cause.ofLink()
        || (mayRun && (key.cause == Cause.MEMBER_DOWN || key.cause == Cause.STOPPED));
  }

  /**
   * Scores a restore from a snapshot. A restore stops and starts every member, so those exits count
   * as part of the restore.
   */
  private void restore() {
    List<Event> restored = incident.events(EventType.RESTORED);
    if (!restored.isEmpty()) {
      add(Finding.CLUSTER, Cause.REVISION_WENT_BACK, DECISIVE, restored);
      pool(
          Cause.REVISION_WENT_BACK,
          restored,
          key ->
              key.cause == Cause.REVISION_WENT_BACK
                  || key.cause == Cause.MEMBER_DOWN
                  || key.cause == Cause.STOPPED);
    }
  }

  /**
   * Blames the whole cluster instead of one member if all members were down, or lost their data, at
   * the same time.
   */
  private void wholeClusterDown() {
    List<Event> lost = incident.events(EventType.DATA_LOST);
    Predicate<Explanation> down =
        key -> key.cause == Cause.MEMBER_DOWN || key.cause == Cause.STOPPED;
    if (incident.fromAllMembers(lost)) {
      pool(Cause.RECREATED, lost, down.or(key -> key.cause == Cause.DATA_LOST));
      return;
    }
    List<Event> together = incident.downTogether();
    if (!together.isEmpty()) {
      List<Event> stops = incident.inTime(incident.events(EventType.STOPPED));
      pool(Cause.DOWN_TOGETHER, Stream.concat(stops.stream(), together.stream()).toList(), down);
    }
  }

  /**
   * Replaces all explanations that match {@code replaced} with one explanation for the whole
   * cluster. The new explanation gets the highest weight of the replaced explanations.
   */
  private void pool(Cause cause, List<Event> evidence, Predicate<Explanation> replaced) {
    List<Case> parts =
        cases.entrySet().stream()
            .filter(each -> replaced.test(each.getKey()))
            .map(Map.Entry::getValue)
            .toList();
    if (!parts.isEmpty()) {
      cases.keySet().removeIf(replaced);
      add(
          Finding.CLUSTER,
          cause,
          parts.stream().mapToDouble(part -> part.odds).max().orElseThrow(),
          Stream.concat(evidence.stream(), parts.stream().flatMap(part -> part.evidence.stream()))
              .toList());
    }
  }

  /**
   * Ranks an error that a log states above the causes inferred for the members that it involves.
   */
  private void rankStatedErrorsFirst() {
    cases.forEach((stated, error) -> {
      for (Event event : error.evidence) {
        // Clock skew and a missing spare WAL segment do not disconnect a member.
        if (event.type().stated()
            && !event.is(
                EventType.CLOCK_DIFFERENCE, EventType.NO_SEGMENT, EventType.QUOTA_REACHED)) {
          cases.forEach((key, each) -> {
            // A write that fails is often slow first.
            boolean fatal = event.is(EventType.DIED) && event.error().isPresent();
            if ((INFERRED.contains(key.cause) || (fatal && DISK.contains(key.cause)))
                && (key.member.equals(event.member()) || key.member.equals(event.peer()))) {
              each.odds = Math.min(each.odds, error.odds - MEDIUM);
            }
          });
        }
      }
    });
  }

  /**
   * Ranks a stalled member above a dead follower, because a dead follower alone does not cause a
   * leader change.
   */
  private void rankStallBeforeDeadFollower() {
    boolean stalled =
        cases.entrySet().stream()
            .anyMatch(
                each -> STALLS.contains(each.getKey().cause) && each.getValue().odds > STRONG);
    if (stalled && incident.kind() == Kind.LEADERSHIP && !incident.quorumLost()) {
      cases.forEach((key, each) -> {
        if (deadFollower(key)) {
          each.odds = Math.min(STRONG, each.odds);
        }
      });
    }
  }

  /**
   * Ranks the CPU just above the disk if the member's timers were late. etcd's timing of an fsync
   * includes any wait for a CPU, but a disk can also block the line that the timer logs.
   */
  private void rankPausesBeforeDisk(String member) {
    List<Event> timers = incident.of(member, EventType.LATE_TIMER);
    Case disk = cases.get(new Explanation(member, Cause.DISK_STALL));
    if (disk != null
        && !timers.isEmpty()
        && incident.of(member, EventType.STORAGE_ERROR).isEmpty()) {
      Case cpu = cases.computeIfAbsent(new Explanation(member, Cause.CPU_STARVED), _ -> new Case());
      cpu.odds = Math.max(cpu.odds, disk.odds + WEAK / 4);
      cpu.evidence.addAll(timers);
      cpu.evidence.addAll(disk.evidence);
    }
  }

  /** Ranks a fatal error above a full database, because the member must run to be repaired. */
  private void rankFatalErrorBeforeQuota() {
    Case quota = cases.get(new Explanation(Finding.CLUSTER, Cause.QUOTA));
    if (quota != null && cases.values().stream().anyMatch(Case::died)) {
      quota.odds = Math.min(STRONG, quota.odds);
    }
  }

  private boolean deadFollower(Explanation key) {
    return key.cause.endsProcess() && incident.absentFollowers().contains(key.member);
  }

  /**
   * Returns whether two explanations describe a dead member and a different one that was slow or
   * cut off. Both can be true at once.
   */
  private boolean deadAndSlow(Explanation dead, Explanation slow) {
    boolean both =
        slow.cause == Cause.NETWORK_PARTITION
            ? dead.cause.endsProcess() && incident.cutOffInOutage(slow.member)
            : deadFollower(dead) && STALLS.contains(slow.cause);
    return both && !dead.member.equals(slow.member);
  }

  /** Returns the suspects, most likely first. */
  List<Candidate> suspects() {
    List<Candidate> suspects = new ArrayList<>();
    for (Map.Entry<Explanation, Case> each : cases.entrySet()) {
      double odds = Math.exp(each.getValue().odds);
      double share = odds / (odds + rivals(each.getKey(), each.getValue()));
      if (share >= SHOWN && each.getValue().odds > 0) {
        suspects.add(
            new Candidate(
                each.getKey().member,
                each.getKey().cause,
                share,
                Event.joined(List.copyOf(each.getValue().evidence))));
      }
    }
    suspects.sort(
        Comparator.comparingDouble((Candidate suspect) -> -suspect.share())
            .thenComparing(Candidate::member)
            // A disk is the more common cause, and the one that the user can measure.
            .thenComparing(suspect -> !DISK.contains(suspect.cause()))
            // An exit would usually have left more evidence.
            .thenComparing(suspect -> suspect.cause().endsProcess())
            .thenComparing(suspect -> suspect.cause().key()));
    return suspects.size() > SUSPECTS ? suspects.subList(0, SUSPECTS) : suspects;
  }

  /**
   * Returns the total odds of the explanations that compete with the given explanation. Two
   * explanations do not compete if they can both be true and both have strong evidence.
   */
  private double rivals(Explanation explanation, Case itself) {
    double rivals = Math.exp(NOTHING);
    for (Map.Entry<Explanation, Case> other : cases.entrySet()) {
      boolean companion =
          (other.getKey().cause == explanation.cause
                  || (other.getKey().cause.endsProcess() && explanation.cause.endsProcess())
                  // A restore from a snapshot is often the response to another problem, so both
                  // causes can be true.
                  || other.getKey().cause == Cause.REVISION_WENT_BACK
                  || explanation.cause == Cause.REVISION_WENT_BACK
                  || (DISK.contains(other.getKey().cause) && DISK.contains(explanation.cause))
                  // A full database does not make etcd exit.
                  || (other.getKey().cause == Cause.QUOTA && itself.died())
                  || (explanation.cause == Cause.QUOTA && other.getValue().died())
                  || deadAndSlow(other.getKey(), explanation)
                  || deadAndSlow(explanation, other.getKey()))
              && other.getValue().odds >= STRONG
              && itself.odds >= STRONG;
      if (!other.getKey().equals(explanation) && !companion) {
        rivals += Math.exp(other.getValue().odds);
      }
    }
    return rivals;
  }
}
