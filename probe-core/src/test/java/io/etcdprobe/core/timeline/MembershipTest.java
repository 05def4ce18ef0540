package io.etcdprobe.core.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.timeline.MemberPeriod.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/**
 * Generates clusters whose members stop, start, join as learners, get promoted and leave. Sidecars
 * watch parts of that, each with its own clock.
 */
class MembershipTest {
  private static final int STEP_SECONDS = 20;
  private static final int NAMES = 7;

  private enum Role {
    ABSENT,
    LEARNER,
    VOTER
  }

  /** The true state in one step of time. */
  private record Moment(List<Role> roles, Set<Integer> down) {

    boolean hasQuorum() {
      List<Integer> voters =
          IntStream.range(0, NAMES).filter(i -> roles.get(i) == Role.VOTER).boxed().toList();
      long gone = voters.stream().filter(down::contains).count();
      return voters.size() - gone > gone;
    }

    /** Stops or starts a member, or changes its role if a quorum can commit that. */
    Moment next(int choice) {
      int member = choice % NAMES;
      List<Role> changed = new ArrayList<>(roles);
      Set<Integer> stopped = new HashSet<>(down);
      if (choice < 2 * NAMES) {
        if (!stopped.remove(member)) {
          stopped.add(member);
        }
      } else if (hasQuorum()) {
        changed.set(
            member, Role.values()[(roles.get(member).ordinal() + 1) % Role.values().length]);
      }
      return changed.contains(Role.VOTER) ? new Moment(changed, stopped) : this;
    }
  }

  private static List<Moment> truth(List<Integer> choices) {
    List<Moment> all = new ArrayList<>();
    all.add(
        new Moment(
            IntStream.range(0, NAMES).mapToObj(i -> i < 3 ? Role.VOTER : Role.ABSENT).toList(),
            Set.of()));
    choices.forEach(choice -> all.add(all.getLast().next(choice)));
    return all;
  }

  /** Returns what a sidecar records that watches the steps whose bits are set. */
  private static List<MemberPeriod> sidecar(List<Moment> truth, int watched, int aheadMillis) {
    List<MemberPeriod> periods = new ArrayList<>();
    for (int step = 0; step < truth.size(); step++) {
      Instant from = at(step).plusMillis(aheadMillis);
      Instant to = at(step + 1).plusMillis(aheadMillis).minusNanos(1);
      for (int i = 0; i < NAMES && (watched & (1 << step)) != 0; i++) {
        Role role = truth.get(step).roles.get(i);
        if (role == Role.VOTER) {
          periods.add(new MemberPeriod("m" + i, State.VOTER, from, to, MemberPeriod.POLLED));
        }
        if (role != Role.ABSENT && truth.get(step).down.contains(i)) {
          periods.add(new MemberPeriod("m" + i, State.DOWN, from, to, MemberPeriod.POLLED));
        }
      }
    }
    return periods;
  }

  private static Instant at(int step) {
    return Instant.ofEpochSecond(1_800_000_000L + (long) step * STEP_SECONDS);
  }

  /** Returns the steps in whose middle the timeline has no quorum. */
  private static List<Integer> lost(List<MemberPeriod> periods, int steps) {
    List<Harm> harms = Timeline.of(periods, 3).harms();
    return IntStream.range(0, steps)
        .filter(step -> {
          Instant middle = at(step).plusSeconds(STEP_SECONDS / 2);
          return harms.stream()
              .anyMatch(each -> each.is(Harm.Kind.NO_QUORUM) && each.overlaps(middle, middle));
        })
        .boxed()
        .toList();
  }

  @Property
  void sidecarsShowExactlyTheOutagesThatAnyOfThemWatched(
      @ForAll @Size(max = 15) List<@IntRange(max = 3 * NAMES - 1) Integer> choices,
      @ForAll @IntRange(max = 0xffff) int one,
      @ForAll @IntRange(max = 0xffff) int other,
      @ForAll @IntRange(min = -4000, max = 4000) int aheadMillis) {
    List<Moment> truth = truth(choices);
    List<MemberPeriod> both = new ArrayList<>(sidecar(truth, one, 0));
    both.addAll(sidecar(truth, other, aheadMillis));

    assertThat(lost(both, truth.size()))
        .isEqualTo(
            IntStream.range(0, truth.size())
                .filter(step -> ((one | other) & (1 << step)) != 0 && !truth.get(step).hasQuorum())
                .boxed()
                .toList());
  }

  @Property
  void noRestartIsHarmlessIfTheQuorumWasLostDuringIt(
      @ForAll @Size(max = 15) List<@IntRange(max = 3 * NAMES - 1) Integer> choices) {
    List<Moment> truth = truth(choices);

    for (Restart restart : Timeline.of(sidecar(truth, -1, 0), 3).restarts()) {
      assertThat(IntStream.range(0, truth.size()))
          .filteredOn(step -> !at(step).isBefore(restart.from()) && at(step).isBefore(restart.to()))
          .allMatch(step -> truth.get(step).hasQuorum());
    }
  }
}
