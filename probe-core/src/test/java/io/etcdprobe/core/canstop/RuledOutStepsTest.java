package io.etcdprobe.core.canstop;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.availability.MemberAvailability.Impairment;
import io.etcdprobe.core.availability.MemberAvailability.Links;
import io.etcdprobe.core.availability.NextLeader;
import io.etcdprobe.core.availability.ServingState;
import io.etcdprobe.core.common.installation.ClientPort;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Step.Action;
import io.etcdprobe.core.common.timing.StallRanking;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Impairments;
import io.etcdprobe.core.finding.SafeSteps;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks on generated clusters that no step does what the same result has ruled out. */
class RuledOutStepsTest {

  private static final List<Cause> CAUSES =
      List.of(
          Cause.DISK_SLOW,
          Cause.DISK_STALL,
          Cause.NETWORK_LOSS,
          Cause.FOLLOWER_LAGGING,
          Cause.NOT_DURABLE,
          Cause.NOT_COMPACTED,
          Cause.FRAGMENTATION);

  private static final List<Case> CASES =
      IntStream.range(0, 3000).mapToObj(RuledOutStepsTest::generate).toList();

  /** A cluster that m1 leads, and a report whose findings have all the steps of their rules. */
  private record Case(int seed, ClusterAvailability cluster, WatchReport report) {
    MemberAvailability member(String name) {
      return cluster.find(name).getFirst();
    }

    StopAnswer canStop(String name, StopPurpose purpose) {
      return StopJudge.judge(Instant.EPOCH, cluster, member(name), purpose, StallRanking.NONE);
    }

    SafeSteps safe() {
      return new SafeSteps(report, cluster);
    }

    /** Returns the members for whose findings such a step is left. */
    List<String> advised(Predicate<Step> kind) {
      return safe().findings().stream()
          .filter(each -> each.advice().stream().anyMatch(kind))
          .map(Finding::member)
          .toList();
    }

    long voters(Predicate<MemberAvailability> wanted) {
      return cluster.voters().stream().filter(wanted).count();
    }

    boolean isQuorum(long count) {
      return 2 * count > cluster.voters().size();
    }

    @Override
    public String toString() {
      return "seed " + seed;
    }
  }

  private static Case generate(int seed) {
    Random random = new Random(seed * 7919L);
    int size = 1 + random.nextInt(5);
    List<MemberAvailability> members = new ArrayList<>();
    List<Finding> findings = new ArrayList<>();
    for (int i = 1; i <= size; i++) {
      ServingState[] states = ServingState.values();
      ServingState state =
          i > 1 && random.nextInt(4) == 0
              ? states[random.nextInt(states.length)]
              : ServingState.SERVING;
      MemberAvailability member =
          Clusters.member("m" + i, state, i > 3 && random.nextBoolean(), i == 1);
      if (random.nextInt(6) == 0) {
        member = Clusters.with(member, "impairment", new Impairment("slow", random.nextBoolean()));
      }
      members.add(member);
      if (random.nextInt(i == 1 ? 1 : 3) == 0) {
        findings.add(finding(member.name(), CAUSES.get(random.nextInt(CAUSES.size()))));
      }
    }
    ClusterAvailability cluster = Clusters.cluster(members);
    switch (size < 3 ? -1 : random.nextInt(8)) {
      case 0 ->
          cluster =
              Clusters.change(
                  cluster, "m2", "links", new Links(0, size - 1, List.of("a3"), Instant.EPOCH));
      case 1 -> cluster = Clusters.change(cluster, "m2 m3", "links", null);
      case 2 -> {
        cluster = Clusters.change(cluster, "m1 m3 m4 m5", "differsFrom", List.of("a2"));
        cluster = Clusters.change(cluster, "m2", "differsFrom", List.of("a1", "a3", "a4", "a5"));
      }
      default -> {}
    }
    return new Case(
        seed,
        Impairments.addTo(cluster, findings),
        WatchReport.unknown(Instant.EPOCH).withFindings(findings));
  }

  private static Finding finding(String member, Cause cause) {
    List<Step> steps = new ArrayList<>(cause.advice(member));
    if (cause.stalls()) {
      steps.addFirst(Step.of("Move the leadership.").as(Action.MOVE_LEADER));
      steps.add(ClientPort.block("Make its clients fail over", member, "http://m:2379"));
    }
    return new Finding(member, cause, Severity.WARNING, Instant.EPOCH, "", List.of(), steps);
  }

  /** Returns the cases to which a property applies, and makes sure that there are enough. */
  private static List<Case> where(Predicate<Case> applies) {
    List<Case> cases = CASES.stream().filter(applies).toList();
    assertThat(cases).hasSizeGreaterThan(20);
    return cases;
  }

  private static void assertFit(Case each, MemberAvailability next) {
    assertThat(List.of(next.leader(), next.learner(), next.severelySlow()))
        .as("%s", each)
        .containsOnly(false);
    assertThat(next.serves() || next.lags()).as("%s", each).isTrue();
    assertThat(DataCheck.isOutlier(each.cluster, next)).as("%s", each).isFalse();
    assertThat(each.cluster.voters())
        .as("%s", each)
        .noneMatch(other -> other.serves() && (other.cannotReach(next) || next.cannotReach(other)));
  }

  @Test
  void canStopNamesOnlyAFitSuccessor() {
    for (Case each : where(it -> it.canStop("m1", StopPurpose.RESTART).successor() != null)) {
      assertFit(
          each, each.member(String.valueOf(each.canStop("m1", StopPurpose.RESTART).successor())));
    }
  }

  @Test
  void canStopAdvisesNoMoveAfterANoOrWithoutASuccessor() {
    for (Case each : CASES) {
      StopAnswer answer = each.canStop("m1", StopPurpose.RESTART);
      if (answer.successor() == null || answer.verdict() == StopVerdict.NO) {
        assertThat(answer.reasons().stream().flatMap(reason -> reason.advice().stream()))
            .as("%s", each)
            .noneMatch(step -> step.text().contains("--move-leader"));
      }
    }
  }

  @Test
  void aMoveIsAdvisedOnlyAwayFromTheLeaderAndToAMemberThatIsNotBlamed() {
    Predicate<Step> moves = step -> step.action() == Action.MOVE_LEADER;
    for (Case each : where(it -> !it.advised(moves).isEmpty())) {
      assertThat(each.advised(moves)).as("%s", each).containsExactly("m1");
      assertThat(each.safe().relief()).as("%s", each).isPresent();
      MemberAvailability next = each.safe().relief().map(NextLeader::member).orElseThrow();
      assertFit(each, next);
      assertThat(next.impairment()).as("%s", each).isNull();
      assertThat(each.report.findings())
          .as("%s", each)
          .filteredOn(found -> found.member().equals(next.name()))
          .allMatch(
              found -> List.of(Cause.NOT_COMPACTED, Cause.FRAGMENTATION).contains(found.cause()));
    }
  }

  @Test
  void clientsAreSentOnlyToAQuorumOfSteadyMembers() {
    Predicate<Step> failsOver = step -> step.action() == Action.FAIL_OVER;
    for (Case each : where(it -> !it.advised(failsOver).isEmpty())) {
      for (String name : each.advised(failsOver)) {
        long steady = each.voters(it -> !it.name().equals(name) && !it.out() && !it.severelySlow());
        assertThat(each.isQuorum(steady)).as("%s", each).isTrue();
      }
    }
  }

  @Test
  void noRestartIsAdvisedThatEndsTheQuorumWhileAVoterIsOut() {
    Predicate<Step> restarts =
        step -> step.action() == Action.CHANGE_FLAGS || step.action() == Action.AUTO_COMPACT;
    for (Case each :
        where(it -> it.voters(MemberAvailability::out) > 0 && !it.advised(restarts).isEmpty())) {
      long up = each.voters(it -> !it.out());
      for (String name : each.advised(restarts)) {
        long left = each.voters(it -> !it.out() && !it.name().equals(name));
        assertThat(each.isQuorum(left)).as("%s", each).isEqualTo(each.isQuorum(up));
      }
    }
  }

  @Test
  void noDefragmentationIsAdvisedWhileAVoterIsOut() {
    for (Case each :
        where(it -> !it.advised(step -> step.command().contains("defrag")).isEmpty())) {
      assertThat(each.voters(MemberAvailability::out)).as("%s", each).isZero();
    }
  }

  @Test
  void aFindingAlwaysKeepsAStep() {
    assertThat(CASES.stream().flatMap(each -> each.safe().findings().stream()))
        .noneMatch(found -> found.advice().isEmpty());
  }

  @Test
  void aRestartThatCanStopAllowsIsNeverWithheld() {
    for (Case each : CASES) {
      Stream.of(each.report.findings().getFirst())
          .filter(found -> found.cause() == Cause.NOT_DURABLE)
          .filter(found -> each.canStop(found.member(), StopPurpose.RESTART).allowed())
          .forEach(found -> assertThat(each.safe().findings()).as("%s", each).contains(found));
    }
  }
}
