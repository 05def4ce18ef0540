package io.etcdprobe.core.defrag;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.defrag.DefragMember.Action;
import io.etcdprobe.core.defrag.DefragMember.PauseSource;
import io.etcdprobe.core.defrag.DefragReport.Compaction;
import io.etcdprobe.core.defrag.DefragReport.Outcome;
import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.testing.RecordBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefragPlannerTest {

  private static final long MB = 1_000_000;
  private static final long SECOND = 1_000_000_000;
  private static final List<Alarm> NOSPACE = List.of(new Alarm("m2", Alarm.NOSPACE));

  /** Returns a member with a quota of 2000 MB. m1 is the leader. */
  private static Databases.Member member(String name, long megabytes, long inUse) {
    return new Databases.Member(
        name, name, false, name.equals("m1"), megabytes * MB, inUse * MB, 2000.0 * MB, null, null);
  }

  private static Databases.Member with(Databases.Member member, String field, Object value) {
    return RecordBuilder.from(member).with(field, value).build();
  }

  private static Databases cluster(
      List<Alarm> alarms, boolean history, Databases.Member... members) {
    return new Databases(List.of(members), null, alarms, 900, history, false);
  }

  private static DefragReport plan(Databases.Member... members) {
    return DefragPlanner.plan(cluster(List.of(), true, members), false, null);
  }

  private static List<String> planned(DefragReport plan) {
    return plan.with(Action.PLANNED).stream().map(DefragMember::name).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "1000, 500, PLANNED",
    "1000, 800, FINISHED",
    "120, 30, FINISHED",
    "1700, 1600, PLANNED",
    "1700, 1650, FINISHED"
  })
  void pausesAMemberOnlyForAWorthwhileGain(long megabytes, long inUse, Outcome outcome) {
    assertThat(plan(member("m1", megabytes, inUse)).outcome()).isEqualTo(outcome);
  }

  @Test
  void takesTheLeaderLastAndSkipsLearners() {
    DefragReport plan =
        plan(
            member("m1", 900, 300),
            member("m2", 900, 300),
            with(member("m3", 900, 300), "learner", true));

    assertThat(planned(plan)).containsExactly("m2", "m1");
  }

  @Test
  void ignoresSizesThatAreStaleAfterACompaction() {
    DefragReport plan = plan(member("m1", 900, 300), member("m2", 900, 900));

    assertThat(plan.with(Action.PLANNED))
        .extracting(DefragMember::afterBytes)
        .containsExactly(300 * MB, 300 * MB);
  }

  @Test
  void leavesTheAlarmUntilTheUserAllowsACompaction() {
    Databases full = cluster(NOSPACE, true, member("m1", 1999, 1999), member("m2", 2001, 2001));

    DefragReport without = DefragPlanner.plan(full, false, null);
    DefragReport compacting = DefragPlanner.plan(full, true, null);

    assertThat(without.outcome()).isEqualTo(Outcome.FINISHED);
    assertThat(without.status()).isEqualTo(Status.CRITICAL);
    assertThat(without.disarms()).isFalse();
    assertThat(compacting.compaction()).isEqualTo(Compaction.PLANNED);
    assertThat(planned(compacting)).containsExactly("m2", "m1");
  }

  @ParameterizedTest
  @CsvSource({
    "1, , false",
    "1000, 990, false",
    "1000, 300, true",
    "1000, , true",
    "1990, 1989, false"
  })
  void suggestsACompactionOnlyForMuchHistory(long inUse, Long live, boolean suggested) {
    Databases cluster = cluster(List.of(), true, member("m1", inUse, inUse));

    assertThat(DefragPlanner.plan(cluster, false, live == null ? null : live * MB).history())
        .isEqualTo(suggested);
  }

  @Test
  void expectsOnlyTheLiveDataToRemainAfterACompaction() {
    DefragReport plan =
        DefragPlanner.plan(cluster(List.of(), true, member("m1", 1900, 1800)), true, 50 * MB);

    assertThat(plan.members().getFirst().afterBytes()).isEqualTo(50 * MB);
    assertThat(plan.members().getFirst().riskyPause()).isFalse();
  }

  @Test
  void defragmentsDuringTheAlarmIfAllSizesMayBeStale() {
    Databases full = cluster(NOSPACE, false, member("m1", 2001, 2001));

    assertThat(planned(DefragPlanner.plan(full, false, null))).containsExactly("m1");
  }

  @Test
  void doesNotDisarmWhileALearnerIsOverItsQuota() {
    Databases.Member voter = member("m1", 300, 300);
    Databases.Member learner = with(member("m2", 2001, 300), "learner", true);

    assertThat(DefragPlanner.plan(cluster(NOSPACE, false, voter), false, null).disarms()).isTrue();
    assertThat(DefragPlanner.plan(cluster(NOSPACE, false, voter, learner), false, null).disarms())
        .isFalse();
  }

  @Test
  void doesNothingDuringACorruptAlarm() {
    List<Alarm> both = List.of(NOSPACE.getFirst(), new Alarm("m1", Alarm.CORRUPT));

    assertThat(
            DefragPlanner.plan(cluster(both, true, member("m1", 900, 300)), true, null).outcome())
        .isEqualTo(Outcome.CORRUPT);
  }

  @Test
  void doesNotStartIfACopyWouldNotFitOnTheDisk() {
    DefragReport plan =
        plan(with(member("m1", 900, 300), "freeDiskBytes", 200 * MB), member("m2", 900, 300));

    assertThat(plan.outcome()).isEqualTo(Outcome.DISK_FULL);
    assertThat(plan.member()).isEqualTo("m1");
  }

  @Test
  void estimatesThePauseFromTheBestAvailableSource() {
    Databases cluster =
        cluster(
            List.of(),
            true,
            with(member("m1", 900, 300), "earlierPauseNanos", 2 * SECOND),
            // This member's database must have been much smaller then.
            with(member("m2", 900, 300), "earlierPauseNanos", SECOND / 100));

    DefragReport plan = DefragPlanner.plan(cluster, false, null);
    DefragMember first = plan.members().getFirst();
    DefragReport later =
        DefragPlanner.update(plan.replaced(first.done(300 * MB, 9 * SECOND)), cluster);

    assertThat(plan.members())
        .extracting(DefragMember::pauseNanos)
        .containsExactly(6 * SECOND, 2 * SECOND);
    assertThat(planned(later)).containsExactly("m1");
    assertThat(later.members().getLast().pauseNanos()).isEqualTo(9 * SECOND);
    assertThat(later.members().getLast().pauseSource()).isEqualTo(PauseSource.MEASURED);
  }

  @Test
  void neverPausesAMemberThatTheConfirmedPlanSkipped() {
    DefragReport confirmed = plan(member("m1", 900, 300), member("m2", 310, 300));
    Databases grown = cluster(List.of(), true, member("m1", 900, 300), member("m2", 900, 300));

    assertThat(planned(DefragPlanner.update(confirmed, grown))).containsExactly("m1");
  }

  @Test
  void leavesOutTheMembersWhoseFreeSpaceIsUnknown() {
    Databases cluster =
        cluster(
            List.of(),
            false,
            with(member("m1", 900, 100), "freeDiskBytes", 900 * MB),
            member("m2", 900, 100));

    DefragReport plan =
        DefragPlanner.withoutUnchecked(DefragPlanner.plan(cluster, false, null), cluster);

    assertThat(planned(DefragPlanner.update(plan, cluster))).containsExactly("m1");
    assertThat(plan.status()).isEqualTo(Status.WARNING);
  }

  @Test
  void defragmentsExactlyTheMembersThatThePlanOfACompactionNames() {
    Databases small = cluster(List.of(), true, member("m1", 10, 9));
    DefragReport uncounted = DefragPlanner.plan(small, true, null);

    assertThat(planned(DefragPlanner.plan(small, true, 5 * MB))).isEmpty();
    assertThat(
            planned(DefragPlanner.update(uncounted.compacted(DefragReport.Compaction.DONE), small)))
        .containsExactly("m1");
  }
}
