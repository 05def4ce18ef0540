package io.etcdprobe.core.timeline;

import static io.etcdprobe.core.timeline.MemberPeriod.State.DOWN;
import static io.etcdprobe.core.timeline.MemberPeriod.State.LEADERLESS;
import static io.etcdprobe.core.timeline.MemberPeriod.State.LED;
import static io.etcdprobe.core.timeline.MemberPeriod.State.RUNNING;
import static io.etcdprobe.core.timeline.MemberPeriod.State.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimelineTest {

  private final List<MemberPeriod> periods = new ArrayList<>();

  private void saw(String observer, String member, MemberPeriod.State state, int from, int to) {
    periods.add(new MemberPeriod(member, state, at(from), at(to), observer));
  }

  private static List<Outage> outages(List<MemberPeriod> periods, int voters) {
    return new QuorumSweep(periods, voters).outages();
  }

  private static Instant at(int second) {
    return Instant.ofEpochSecond(second);
  }

  @Test
  void provesAnOutageThatNeitherSourceShowsAlone() {
    saw("m2", "m2", DOWN, 10, 70);
    assertThat(outages(periods, 3)).isEmpty();

    saw("m3", "m3", DOWN, 30, 90);

    assertThat(outages(periods, 3))
        .containsExactly(new Outage(at(30), at(70), true, List.of("m2", "m3"), List.of()));
    assertThat(outages(periods, 5)).isEmpty();
  }

  @Test
  void hasOneOutageIfWritesWaitThroughAMomentInWhichAMemberSeemsToBeBack() {
    saw("", "m1", DOWN, 10, 70);
    saw("", "m3", DOWN, 10, 68);
    saw("", "m3", DOWN, 69, 69);
    saw("", "m2", MemberPeriod.State.STALLED, 10, 73);
    saw("", "m2", RUNNING, 0, 100);

    assertThat(Timeline.of(periods, 3).harms())
        .filteredOn(each -> each.kind().outage())
        .containsExactly(new Harm(Harm.Kind.NO_QUORUM, List.of("m1", "m3"), at(10), at(73)));
  }

  @Test
  void hasOneOutageIfWritesWaitWhileAMemberCrashesAgain() {
    saw("", "m1", DOWN, 10, 100);
    saw("", "m3", DOWN, 10, 50);
    saw("", "m3", DOWN, 52, 100);
    saw("", "m2", MemberPeriod.State.STALLED, 10, 103);

    assertThat(Timeline.of(periods, 3).harms())
        .filteredOn(each -> each.kind().outage())
        .containsExactly(new Harm(Harm.Kind.NO_QUORUM, List.of("m1", "m3"), at(10), at(103)));
  }

  @Test
  void namesWhoCanSettleAnOutageThatIsOnlyPossible() {
    saw("m2", "m1", RUNNING, 0, 100);
    saw("m2", "m2", DOWN, 10, 70);
    saw("m2", "m3", RUNNING, 0, 10);
    saw("m2", "m3", UNREACHABLE, 71, 80);
    saw("m2", "m3", RUNNING, 81, 100);

    assertThat(outages(periods, 3))
        .singleElement()
        .returns(false, Outage::proven)
        .returns(List.of("m2", "m3"), Outage::missing)
        .returns(List.of("m1"), Outage::witnesses);

    saw("m1", "m3", RUNNING, 0, 70);

    assertThat(outages(periods, 3)).isEmpty();
  }

  @Test
  void doesNotSuspectAMemberBeforeItJoinedOrAfterItLeft() {
    saw("m1", "old", RUNNING, 0, 9);
    saw("m1", "old", DOWN, 10, 20);
    saw("m1", "m1", DOWN, 50, 60);
    saw("m1", "new", UNREACHABLE, 80, 89);
    saw("m1", "new", RUNNING, 90, 100);

    assertThat(outages(periods, 3)).isEmpty();
  }

  @Test
  void doesNotLetAMemberThatIsCutOffSpeakForTheOthers() {
    saw("m1", "m2", UNREACHABLE, 10, 70);
    saw("m1", "m3", UNREACHABLE, 10, 70);
    assertThat(outages(periods, 3)).isEmpty();

    saw("m2", "m3", UNREACHABLE, 20, 30);

    assertThat(outages(periods, 3))
        .singleElement()
        .returns(true, Outage::proven)
        .returns(at(20), Outage::from)
        .returns(at(30), Outage::to);
  }

  /** A firewall that rejects connections makes running members look as if they were down. */
  @Test
  void believesAMemberThatKeptItsLeader() {
    saw("m1", "m2", DOWN, 10, 70);
    saw("m1", "m3", DOWN, 10, 70);
    saw("m1", "m1", LED, 0, 100);

    assertThat(outages(periods, 3)).isEmpty();
  }

  @Test
  void doubtsTheQuorumIfAMemberKeptItsLeaderWhileItsPeerSawItDown() {
    saw("m1", "m2", DOWN, 10, 70);
    saw("m1", "m3", DOWN, 10, 70);
    saw("m3", "m3", LED, 0, 100);

    assertThat(outages(periods, 3)).singleElement().returns(false, Outage::proven);
  }

  @Test
  void keepsAnOutageThatAnotherSourceContradicts() {
    saw("m1", "m2", DOWN, 10, 70);
    saw("m1", "m3", DOWN, 10, 70);
    saw("m3", "m3", RUNNING, 0, 100);

    assertThat(outages(periods, 3)).singleElement().returns(true, Outage::proven);
  }

  @Test
  void doesNotTakeTheSilentLogOfAHangingMemberForAQuorum() {
    saw("m2", "m2", DOWN, 10, 70);
    saw(MemberPeriod.POLLED, "m1", MemberPeriod.State.HUNG, 20, 70);
    saw("m1", "m1", LED, 0, 60);

    assertThat(outages(periods, 3))
        .singleElement()
        .returns(true, Outage::proven)
        .returns(at(20), Outage::from);
  }

  @Test
  void missesTheMemberThatWasCutOffFirstAndNotTheSurvivor() {
    saw("m3", "m3", LEADERLESS, 0, 100);
    saw("m3", "m2", UNREACHABLE, 0, 100);
    saw("m3", "m1", DOWN, 50, 100);

    assertThat(outages(periods, 3))
        .containsExactly(new Outage(at(50), at(100), true, List.of("m1", "m3"), List.of("m2")));
  }

  @Test
  void doesNotMissTheSurvivorWhenOneOfTwoDeadHostsBootsFirst() {
    saw("m1", "m1", RUNNING, 0, 100);
    saw("m1", "m1", LEADERLESS, 12, 80);
    saw("m1", "m2", UNREACHABLE, 10, 80);
    saw("m1", "m3", UNREACHABLE, 10, 90);
    saw("m1", "m2", DOWN, 70, 80);

    assertThat(outages(periods, 3)).singleElement().returns(List.of("m2", "m3"), Outage::missing);
  }

  @Test
  void provesAnOutageAfterACutWithoutSeeingTheLink() {
    saw("", "m3", LEADERLESS, 0, 100);
    saw("", "m2", RUNNING, 0, 100);
    saw("", "m1", DOWN, 50, 100);
    assertThat(outages(periods, 3)).isEmpty();

    saw("", "m2", LEADERLESS, 52, 100);

    assertThat(outages(periods, 3))
        .containsExactly(new Outage(at(52), at(100), true, List.of("m1", "m3"), List.of("m2")));
  }
}
