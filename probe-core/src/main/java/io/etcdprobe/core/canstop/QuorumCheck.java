package io.etcdprobe.core.canstop;

import static io.etcdprobe.core.availability.MemberAvailability.names;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.availability.ServingState;
import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.common.quorum.QuorumState;
import io.etcdprobe.core.common.text.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Checks that enough voting members remain without this member. Each write needs a majority of all
 * voters in the member list. This list includes voters that are down or were never started (Raft,
 * section 5.3).
 */
final class QuorumCheck {

  private final ClusterAvailability cluster;
  private final MemberAvailability member;
  private final StopPurpose purpose;
  private final Instant notBefore;

  /** All voters, including the member to stop if it is a voter. */
  private final List<MemberAvailability> voters;

  private final List<MemberAvailability> others;

  /**
   * The current quorum size. {@code neededThen} is the quorum size after the member is stopped or
   * removed.
   */
  private final int needed;

  private final int neededThen;

  /**
   * Creates the check for one member.
   *
   * @param notBefore the earliest time of acceptable data. The check ignores data that was
   *     requested from the members before this time
   */
  QuorumCheck(
      ClusterAvailability cluster,
      MemberAvailability member,
      StopPurpose purpose,
      Instant notBefore) {
    this.cluster = cluster;
    this.member = member;
    this.purpose = purpose;
    this.notBefore = notBefore;
    voters = cluster.voters();
    others = voters.stream().filter(voter -> !voter.equals(member)).toList();
    needed = Majority.of(voters.size());
    neededThen = Majority.of(sizeThen());
  }

  /** Returns the number of voters after the member is stopped or removed. */
  private int sizeThen() {
    return (purpose.removes() ? others : voters).size();
  }

  /**
   * Returns the reasons against stopping the member. The list may also contain notes, which do not
   * prevent the stop.
   */
  List<StopReason> check() {
    if (cluster.listError() != null) {
      return List.of(StopReason.unknown(cluster.listError()));
    }
    List<StopReason> broken = lacking(voters, voters.size(), "the cluster has no proven quorum: ");
    if (!broken.isEmpty()) {
      return broken;
    }
    if (voters.stream().noneMatch(voter -> voter.leader() && voter.votes())) {
      String text = "the cluster has no working leader";
      return List.of(
          voters.stream().anyMatch(QuorumCheck::unchecked)
              ? StopReason.unknown(text)
              : StopReason.no(text));
    }
    return member.learner() ? List.of() : purpose.stops() ? stopped() : defragmented();
  }

  private List<StopReason> stopped() {
    if (others.isEmpty()) {
      return List.of(
          StopReason.no(
              "it is the only voting member, so "
                  + (purpose.removes() ? "the data would be lost" : "etcd would be unavailable"),
              Step.of("Add members first, or plan downtime.")));
    }
    List<StopReason> lacking = lacking(others, sizeThen(), "");
    if (!lacking.isEmpty()) {
      return lacking;
    }
    List<MemberAvailability> able = where(others, MemberAvailability::keepsUp);
    if (able.size() < neededThen) {
      return List.of(unsteady());
    }
    List<StopReason> reasons = new ArrayList<>(stale(able, neededThen));
    if (member.leader()) {
      reasons.addAll(ElectionCheck.check(cluster, able, neededThen, notBefore));
    }
    List<MemberAvailability> impaired = where(able, voter -> voter.impairment() != null);
    if (able.size() - impaired.size() < neededThen) {
      reasons.add(StopReason.note("writes will depend on " + impairments(impaired)));
    }
    if (purpose.removes() && member.votes() && serving(others) == neededThen) {
      reasons.add(
          StopReason.note(
              "the remaining cluster of " + others.size() + " tolerates no failure",
              Step.of("Add the replacement soon, as a learner, and promote it.")));
    }
    return reasons;
  }

  private StopReason unsteady() {
    List<MemberAvailability> slow = where(others, voter -> voter.votes() && !voter.keepsUp());
    return StopReason.no(
        "writes would depend on " + impairments(slow),
        Step.check("See why", names(slow)),
        StopReason.WAIT);
  }

  private List<StopReason> defragmented() {
    List<MemberAvailability> busy =
        where(
            others,
            voter ->
                purpose.rolling()
                    ? !voter.serves()
                    : voter.service().state() == ServingState.DEFRAGMENTING);
    if (!busy.isEmpty()) {
      return List.of(StopReason.no(states(busy)));
    }
    // During an alarm, there are no writes to lose.
    if (purpose.rolling()
        && cluster.alarms().isEmpty()
        && serving(others) >= needed
        && where(others, MemberAvailability::keepsUp).size() < needed) {
      return List.of(unsteady());
    }
    List<StopReason> reasons =
        new ArrayList<>(
            stale(
                where(voters, MemberAvailability::votes),
                purpose.rolling() ? serving(voters) : needed));
    List<MemberAvailability> able = where(others, MemberAvailability::keepsUp);
    if (able.size() < needed) {
      reasons.add(
          StopReason.note(
              (able.isEmpty() ? "no other member" : "only " + names(able))
                  + " serves requests meanwhile",
              Step.of("Defragment at a quiet time.")));
    }
    return reasons;
  }

  /**
   * Checks that a quorum of the given voters has reported recent data. Returns a reason against the
   * stop if not.
   */
  private List<StopReason> stale(List<MemberAvailability> candidates, int quorum) {
    List<MemberAvailability> stale =
        where(
            candidates,
            voter ->
                Objects.requireNonNullElse(voter.service().since(), Instant.MIN)
                    .isBefore(notBefore));
    return candidates.size() - stale.size() >= quorum
        ? List.of()
        : List.of(StopReason.unknown("there are no current readings of " + names(stale)));
  }

  /**
   * Returns a reason if too few candidates are serving for the quorum of a cluster of this size.
   */
  private List<StopReason> lacking(List<MemberAvailability> candidates, int size, String prefix) {
    int serving = serving(candidates);
    int unchecked = where(candidates, QuorumCheck::unchecked).size();
    QuorumState state = Majority.state(serving, size - serving - unchecked, size);
    if (state == QuorumState.KEPT) {
      return List.of();
    }
    String why = states(where(candidates, voter -> !voter.votes()));
    String verb =
        candidates.equals(voters)
            ? (serving == 1 ? "is available" : "are available")
            : "would remain";
    // A count would say that there is no quorum, although one commits what these members apply.
    boolean slow =
        candidates.equals(voters)
            && voters.stream().anyMatch(voter -> voter.service().state() == ServingState.SLOW);
    String text =
        slow
            ? prefix + why
            : prefix
                + count(serving, candidates, verb, Majority.of(size))
                + (why.isEmpty() ? "" : ", because " + why);
    return List.of(state == QuorumState.UNKNOWN ? StopReason.unknown(text) : StopReason.no(text));
  }

  /** Explains why the cluster keeps its quorum if the member is stopped. */
  String margin() {
    if (member.learner()) {
      return "it does not vote";
    }
    return purpose.stops()
        ? count(serving(others), others, "remain", neededThen)
        : count(serving(voters), voters, "are available", needed);
  }

  private String count(int serving, List<MemberAvailability> candidates, String verb, int quorum) {
    return "%d of %d voters %s (quorum is %d)"
        .formatted(serving, (purpose.removes() ? candidates : voters).size(), verb, quorum);
  }

  private static boolean unchecked(MemberAvailability voter) {
    return voter.service().state() == ServingState.UNKNOWN;
  }

  private static int serving(List<MemberAvailability> voters) {
    return where(voters, MemberAvailability::votes).size();
  }

  private static List<MemberAvailability> where(
      List<MemberAvailability> members, Predicate<MemberAvailability> wanted) {
    return members.stream().filter(wanted).toList();
  }

  private static String states(List<MemberAvailability> members) {
    return members.stream()
        .map(each ->
            each.name()
                + " "
                + each.service().state().text()
                + (each.service().error() == null ? "" : " (" + each.service().error() + ")"))
        .collect(Collectors.joining(", "));
  }

  private static String impairments(List<MemberAvailability> members) {
    return members.stream()
        .map(each -> each.name() + " (" + Objects.requireNonNull(each.impairment()).text() + ")")
        .collect(Collectors.joining(", "));
  }
}
