package io.etcdprobe.core.watch.protect;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.timing.StallRanking;
import io.etcdprobe.core.finding.Protection.Mode;
import io.etcdprobe.core.finding.ProtectionEvent.Reason;
import io.etcdprobe.core.watch.protect.Situation.Delays;
import io.etcdprobe.core.watch.protect.Situation.Hold;
import io.etcdprobe.core.watch.protect.Situation.Member;
import io.etcdprobe.core.watch.protect.Situation.Problem;
import io.etcdprobe.core.watch.protect.Situation.Symptom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs three sidecars through random sequences of faults, elections, restarts and partitions. Each
 * sidecar has its own view of the cluster, and its saved state may be old.
 */
@Tag("slow")
class ProtectionSimulationTest {

  private static final int SCHEDULES = 10_000;
  private static final long MILLI = 1_000_000;
  private static final List<String> IDS = List.of("m1", "m2", "m3");

  @Test
  void staysWithinLeaderChangeLimitAndNeverMovesLeadershipToAWorseMember() {
    long moves = 0;
    long exhausted = 0;
    for (int seed = 0; seed < SCHEDULES; seed++) {
      Schedule schedule = new Schedule(seed);
      schedule.run();
      moves += schedule.moves.size();
      exhausted += schedule.exhausted ? 1 : 0;
    }

    assertThat(moves).as("the schedules trigger leader moves").isGreaterThan(SCHEDULES);
    assertThat(exhausted).as("schedules that reach the budget").isGreaterThan(SCHEDULES / 10);
  }

  private static final class Sidecar {
    Protector protector = new Protector(Mode.ON, ProtectionState.EMPTY);
    ProtectionState saved = ProtectionState.EMPTY;
    Instant downUntil = Instant.MIN;
    Instant cutOffUntil = Instant.MIN;
  }

  private static final class Schedule {
    private final int seed;
    private final SplittableRandom random;
    private final List<Sidecar> sidecars = List.of(new Sidecar(), new Sidecar(), new Sidecar());
    private final long[] fsyncNanos = {MILLI, MILLI, MILLI};
    private final List<Instant> changes = new ArrayList<>();
    private final List<Instant> moves = new ArrayList<>();
    private Instant now = Instant.EPOCH;
    private int leader;
    private long term = 2;
    private boolean planned;
    private boolean exhausted;

    Schedule(int seed) {
      this.seed = seed;
      this.random = new SplittableRandom(seed);
    }

    /**
     * Simulates 90 minutes of random faults and elections. In some runs, the same member wins every
     * election.
     */
    void run() {
      double elections = random.nextDouble(0.1);
      double faults = random.nextDouble(0.05);
      int favorite = random.nextInt(6);
      for (int i = 0; i < IDS.size(); i++) {
        sidecars.get(i).protector.update(view(i), IDS.get(i));
        sidecars.get(i).saved = sidecars.get(i).protector.state();
      }
      while (now.getEpochSecond() < 5400) {
        now = now.plusSeconds(random.nextBoolean() ? 1 : random.nextInt(1, 60));
        for (int i = 0; i < IDS.size(); i++) {
          if (random.nextDouble() < (i == favorite ? 0.1 : favorite < 3 ? faults / 10 : faults)) {
            fsyncNanos[i] = random.nextLong(20, 600) * MILLI;
          } else if (random.nextDouble() < 0.1) {
            fsyncNanos[i] = random.nextLong(1, 10) * MILLI;
          }
        }
        if (random.nextDouble() < elections) {
          change(favorite < 3 ? favorite : random.nextInt(3), false);
        }
        evaluate();
      }
    }

    private void change(int member, boolean requested) {
      leader = member;
      term += requested || random.nextInt(10) > 0 ? 1 : random.nextInt(1, 40);
      planned = requested;
      changes.add(now);
    }

    /**
     * Lets every sidecar decide whether to move the leadership. A requested move takes effect only
     * after all of them have decided.
     */
    private void evaluate() {
      Sidecar actor = null;
      int target = -1;
      for (int i = 0; i < IDS.size(); i++) {
        Sidecar sidecar = sidecars.get(i);
        disturb(sidecar);
        if (now.isBefore(sidecar.downUntil)) {
          continue;
        }
        Situation view = view(i);
        Decision move = sidecar.protector.update(view, IDS.get(i)).orElse(null);
        exhausted |= sidecar.protector.state().budgetLeft() == 0;
        sidecar.saved = random.nextBoolean() ? sidecar.protector.state() : sidecar.saved;
        if (move != null) {
          assertThat(actor).as("a second sidecar acts in schedule %d", seed).isNull();
          actor = sidecar;
          target = IDS.indexOf(Objects.requireNonNull(move.target()).id());
          check(view, move, target, sidecar.protector.report().recovering());
        }
      }
      if (actor != null) {
        boolean succeeds = random.nextInt(20) > 0;
        actor.protector.finished(now, succeeds ? null : "timed out");
        // A request that times out may still take effect.
        if (succeeds || random.nextBoolean()) {
          moves.add(now);
          change(target, true);
        }
      }
    }

    private void disturb(Sidecar sidecar) {
      if (random.nextInt(100) == 0) {
        sidecar.protector = new Protector(Mode.ON, sidecar.saved);
        sidecar.downUntil = now.plusSeconds(random.nextInt(600));
      } else if (random.nextInt(100) == 0) {
        sidecar.cutOffUntil = now.plusSeconds(random.nextInt(600));
      }
    }

    private void check(Situation view, Decision move, int target, List<String> recovering) {
      String where = "schedule " + seed + " at " + now.getEpochSecond() + "s";
      assertThat(since(changes, 3600)).as(where).isLessThan(12);
      assertThat(since(changes, 30)).as(where).isLessThan(2);
      assertThat(view.hold()).as(where).isEqualTo(Hold.NONE);
      assertThat(view.probeLate()).as(where).isFalse();
      assertThat(target).as(where).isNotEqualTo(leader);
      assertThat(sick(target)).as(where).isFalse();
      assertThat(recovering).as(where).doesNotContain(IDS.get(target));
      int third = 3 - leader - target;
      if (!recovering.contains(IDS.get(third))) {
        assertThat(fsyncNanos[target]).as(where).isLessThanOrEqualTo(fsyncNanos[third]);
      }
      if (move.reason() != Reason.REELECTED) {
        assertThat(3 * fsyncNanos[target]).as(where).isLessThanOrEqualTo(fsyncNanos[leader]);
      }
    }

    private long since(List<Instant> times, int seconds) {
      return times.stream().filter(time -> time.plusSeconds(seconds).isAfter(now)).count();
    }

    private boolean sick(int member) {
      return fsyncNanos[member] >= 20 * MILLI;
    }

    /**
     * Returns the cluster's state as one sidecar sees it. A partitioned sidecar sees only its own
     * member.
     */
    private Situation view(int own) {
      boolean cutOff = now.isBefore(sidecars.get(own).cutOffUntil);
      List<Member> members = new ArrayList<>();
      for (int i = 0; i < IDS.size(); i++) {
        members.add(member(i, i == own || !cutOff));
      }
      return new Situation(
          now,
          cutOff && leader != own ? null : IDS.get(leader),
          term,
          3,
          members,
          random.nextInt(30) == 0,
          planned,
          random.nextInt(30) == 0 ? Hold.ACTIVE : Hold.NONE,
          ProtectorTest.availability(members, IDS.get(leader), Set.of()),
          StallRanking.NONE);
    }

    private Member member(int i, boolean seen) {
      String id = IDS.get(i);
      long fsync = fsyncNanos[i];
      if (!seen) {
        return new Member(
            id, id, false, null, null, "is not responding", null, Set.of(), List.of());
      }
      return new Member(
          id,
          id,
          false,
          sick(i)
              ? new Problem(Reason.DISK, Symptom.SLOW_FSYNC, fsync, random.nextInt(5) > 0, false)
              : null,
          new Delays(fsync, fsync, 0),
          null,
          2,
          Set.of(),
          List.of(2 * fsyncNanos[leader]));
    }
  }
}
