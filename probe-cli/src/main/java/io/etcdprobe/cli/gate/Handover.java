package io.etcdprobe.cli.gate;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.availability.NextLeader;
import io.etcdprobe.core.availability.ServingState;
import io.etcdprobe.core.canstop.StopAnswer;
import io.etcdprobe.core.canstop.StopJudge;
import io.etcdprobe.core.canstop.StopReason;
import io.etcdprobe.core.canstop.StopVerdict;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Impairments;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.SafeSteps;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.watch.live.loop.MemberSource;
import io.etcdprobe.watch.live.loop.MemberSources;
import io.etcdprobe.watch.trace.Input;
import io.etcdprobe.watch.trace.Inputs;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Moves the leadership away from the member that is to be stopped. It tries only once, because the
 * leader rejects writes during each attempt.
 */
public final class Handover {

  /** Sends the MoveLeader request. */
  interface Request {
    /**
     * Asks the leader to transfer its leadership to the target member. Returns the error, or null
     * once the target is the leader.
     */
    @Nullable ReadError send(URI leader, String targetId);
  }

  private static final Input<ReadError> MOVE = Input.of("error of move-leader", ReadError.class);

  private final Request request;

  /** The name of the new leader, or null before a successful move. */
  private @Nullable String movedTo;

  /** Why the new leader was preferred, as the end of a sentence. */
  private String choice = "";

  private boolean failed;

  /** Whether the leadership was given back to the member that is to be stopped. */
  private boolean movedBack;

  Handover(Request request) {
    this.request = request;
  }

  /**
   * Returns a {@code Handover} that sends its MoveLeader request to a real etcd cluster, using the
   * given connections.
   */
  public static Handover through(MemberSources sources, Inputs inputs) {
    return new Handover((leader, targetId) ->
        inputs.readOrNull(
            MOVE,
            () -> {
              try (MemberSource source = sources.source(leader)) {
                return source.moveLeader(targetId).error();
              }
            }));
  }

  /**
   * Returns whether the leadership must be moved. This is true if the member is the leader, and
   * either it can be stopped or only the election of a new leader is in doubt.
   */
  boolean needed(StopAnswer answer, WatchReport report) {
    return (answer.allowed() || answer.doubtsOnlyElection()) && leader(answer, report) != null;
  }

  /**
   * Returns whether further waiting is pointless. This is true if the MoveLeader request failed,
   * because the request is never retried. It is also true if the member to stop became the leader
   * again by itself. After {@link #undoIfHarmful}, the wait continues, so that a caller that
   * retries does not keep moving the leadership.
   */
  boolean exhausted(StopAnswer answer, WatchReport report) {
    return failed || (movedTo != null && !movedBack && leader(answer, report) != null);
  }

  /**
   * Changes the answer in two cases where the member to stop is still the leader. If no other
   * member can become the leader, the verdict becomes "no". If the leadership was moved but has
   * returned to this member, the verdict becomes "unknown".
   */
  StopAnswer check(StopAnswer answer, WatchReport report) {
    if (!needed(answer, report)) {
      return answer;
    }
    if (movedTo != null) {
      return answer.with(StopReason.unknown("it is the leader again"));
    }
    return answer.successor() != null
        ? answer
        : answer.with(
            StopReason.no(
                "it is the leader, and no other voter is able to take over",
                Step.of("To go ahead while it leads, remove --move-leader.")));
  }

  /**
   * Asks the leader to transfer its leadership to the chosen successor.
   *
   * @param yes an answer about the leader. For this answer, {@link #needed} must return true and
   *     {@link #check} must return the answer unchanged
   * @return the same answer if the request succeeded, or an answer with one more "unknown" reason
   *     if it failed
   */
  StopAnswer move(StopAnswer yes, WatchReport report) {
    ClusterAvailability cluster =
        Impairments.addTo(Objects.requireNonNull(report.availability()), report.findings());
    NextLeader chosen = StopJudge.successor(cluster, report.ranking()).orElseThrow();
    MemberAvailability successor = chosen.member();
    String endpoint = endpoint(report, yes.id());
    if (endpoint == null) {
      return fail(yes, successor, "its client URL is not reachable from here", List.of());
    }
    ReadError error = request.send(URI.create(endpoint), Objects.requireNonNull(successor.id()));
    if (error != null) {
      return fail(
          yes,
          successor,
          error.reason(),
          error.refusal()
              ? List.of(Step.of("Log in as a user with the root role, or remove --move-leader."))
              : List.of());
    }
    movedTo = successor.name();
    choice = chosen.reason().isEmpty() ? "" : ", because " + chosen.reason();
    return yes;
  }

  /**
   * Gives the leadership back if a member has stopped serving since the move. That member probably
   * cannot reach the new leader, but it did reach the previous one.
   */
  void undoIfHarmful(StopAnswer answer, WatchReport before, WatchReport after) {
    String id = answer.id();
    List<String> serving = serving(after).map(MemberAvailability::id).toList();
    if (id == null
        || !serving.contains(id)
        || serving(before).allMatch(member -> serving.contains(member.id()))) {
      return;
    }
    String leader =
        serving(after)
            .filter(member -> member.leader() && !id.equals(member.id()))
            .findFirst()
            .map(member -> endpoint(after, member.id()))
            .orElse(null);
    movedBack = leader != null && request.send(URI.create(leader), id) == null;
  }

  private static Stream<MemberAvailability> serving(WatchReport report) {
    ClusterAvailability cluster = report.availability();
    return cluster == null
        ? Stream.empty()
        : cluster.members().stream()
            .filter(member -> member.service().state() == ServingState.SERVING);
  }

  private static @Nullable String endpoint(WatchReport report, @Nullable String id) {
    return report.members().stream()
        .filter(member -> member.reachable() && member.id().equals(id))
        .map(MemberReport::endpoint)
        .findFirst()
        .orElse(null);
  }

  /**
   * Adds the reason "the leadership was moved to ..." to the final can-stop answer. Does nothing if
   * the leadership was not moved. The new reason gets the same verdict as the answer, so that the
   * output always shows it.
   */
  StopAnswer reported(StopAnswer answer) {
    String why =
        movedBack ? " and back, because a member stopped serving under " + movedTo : choice;
    return movedTo == null
        ? answer
        : answer.with(
            new StopReason(
                answer.verdict(), "the leadership was moved to " + movedTo + why, List.of()));
  }

  /**
   * Adds the command for a move without proof, if the answer is no and only the leader is slow.
   * Test requests can then time out through healthy members too, so that no proof ever comes.
   */
  static StopAnswer withDirectMove(StopAnswer answer, WatchReport report) {
    MemberAvailability leader = leader(answer, report);
    if (answer.verdict() != StopVerdict.NO || leader == null) {
      return answer;
    }
    SafeSteps steps = new SafeSteps(report, Objects.requireNonNull(report.availability()));
    return steps
        .relief()
        .filter(_ -> steps.isOnlyProblem(leader))
        .map(NextLeader::member)
        .map(next ->
            leader
                .etcdctl(
                    "Stop no member yet. To move only the leadership, to " + Step.name(next.name()),
                    "move-leader")
                .reported(Objects.requireNonNull(next.id())))
        .map(step ->
            answer.with(
                StopReason.no(leader.name() + " is a slow leader, which delays all members", step)))
        .orElse(answer);
  }

  /** Returns the name of the member that took over the leadership, or null if none did. */
  public @Nullable String movedTo() {
    return movedBack ? null : movedTo;
  }

  private StopAnswer fail(
      StopAnswer yes, MemberAvailability successor, String why, List<Step> advice) {
    failed = true;
    return yes.with(
        new StopReason(
            StopVerdict.UNKNOWN,
            "moving the leadership to " + successor.name() + " failed: " + why,
            advice));
  }

  /** Returns the member to be stopped if it is the leader, and null otherwise. */
  private static @Nullable MemberAvailability leader(StopAnswer answer, WatchReport report) {
    ClusterAvailability cluster = report.availability();
    return cluster == null
        ? null
        : cluster.members().stream()
            .filter(member -> member.leader() && Objects.equals(member.id(), answer.id()))
            .findFirst()
            .orElse(null);
  }
}
