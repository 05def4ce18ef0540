package io.etcdprobe.core.watch.space;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the steps for a database with a quota of 100 MB. All sizes are in MB. */
class SpaceAdviceTest {
  private static final long MB = 1_000_000;

  private static DatabaseSpace space(long file, long inUse) {
    return new DatabaseSpace(file * MB, (file - inUse) * MB, null, null, 100 * MB);
  }

  private static SpaceAdvice alarm(long file, long inUse) {
    return new SpaceAdvice(space(file, inUse), true, false, 0, "m1");
  }

  private static StoredData stored(@Nullable String kubernetes, long live, StoredGroup... groups) {
    return new StoredData(1, 1, 1, true, live * MB, live * MB, kubernetes, List.of(groups));
  }

  private static StoredGroup group(String name, @Nullable String parent, long size) {
    return new StoredGroup(name, parent, 1, true, size * MB, false);
  }

  private static String text(List<Step> steps) {
    return steps.stream()
        .map(step -> step.text() + " [" + String.join(" ", step.command()) + "]")
        .collect(joining("\n"));
  }

  @Test
  void keepsTheHistoryIfFreeSpaceIsEnough() {
    assertThat(text(alarm(100, 30).steps()))
        .contains("etcd-probe defrag]")
        .doesNotContain("--compact");
    assertThat(text(alarm(100, 65).steps(stored(null, 60))))
        .contains("etcd-probe defrag]")
        .doesNotContain("--compact");
  }

  @Test
  void advisesNoQuotaBelowTheDataOrBelowThatOfAnotherMember() {
    assertThat(alarm(270, 260).stepsWithoutAccess().getLast().command())
        .containsExactly("--quota-backend-bytes=" + 400 * MB);
    assertThat(new SpaceAdvice(space(100, 99), true, false, 900 * MB, "m1").stepsWithoutAccess())
        .flatExtracting(Step::command)
        .contains("--quota-backend-bytes=" + 900 * MB);
  }

  @Test
  void raisesOnlyTheSmallerQuotaWhetherOrNotTheKeysWereCounted() {
    SpaceAdvice advice = new SpaceAdvice(space(100, 90), true, false, 900 * MB, "m1");

    assertThat(advice.steps())
        .isEqualTo(advice.stepsWithoutAccess())
        .isEqualTo(advice.steps(stored(null, 85)));
    assertThat(advice.steps().getFirst().node()).isEqualTo(Where.of("m1"));
    assertThat(text(advice.steps()))
        .containsSubsequence("--quota-backend-bytes=" + 900 * MB, "etcd-probe defrag]");
  }

  @Test
  void doesNotGuessWhatIsInUse() {
    assertThat(text(alarm(100, 99).steps())).contains("top]").doesNotContain("defrag");
  }

  @Test
  void compactsHistoryBeforeItDeletesEvents() {
    StoredData stored = stored("/registry", 40, group("events/*", null, 39));

    assertThat(text(alarm(100, 99).steps(stored)))
        .contains("defrag --compact]")
        .doesNotContain(" del ", "auto-compaction");
  }

  @Test
  void deletesOnlyTheEventsOfANamespaceThatHasMostOfThem() {
    StoredGroup all = group("events/*", null, 90);
    StoredData one = stored("/registry", 95, all, group("events/shop/*", "events/*", 80));
    StoredData spread = stored("/registry", 95, all, group("events/shop/*", "events/*", 40));

    assertThat(text(alarm(100, 99).steps(one)))
        .containsSubsequence(
            "--prefix /registry/events/shop/]", "defrag --compact]", "--event-ttl");
    assertThat(text(alarm(100, 99).steps(spread))).contains("--prefix /registry/events/]");
  }

  @Test
  void raisesTheQuotaForAllOtherLiveData() {
    for (StoredData stored :
        List.of(
            stored(null, 95, group("events/*", null, 95)),
            stored("/registry", 95, group("secrets/*", null, 85), group("events/*", null, 10)))) {
      assertThat(text(alarm(100, 99).steps(stored)))
          .startsWith("If a client keeps adding to " + stored.groups().getFirst().name())
          .containsSubsequence(
              "--quota-backend-bytes=200000000", "disarm", stored.groups().getFirst().name())
          .doesNotContain(" del ", "--compact");
    }
  }

  @Test
  void restoresWritesFirstIfThereIsALittleHistory() {
    assertThat(text(alarm(100, 99).steps(stored(null, 80))))
        .containsSubsequence("defrag --compact]", "--quota-backend-bytes");
  }

  @Test
  void onlyDisarmsIfThereIsRoomAgain() {
    assertThat(alarm(60, 59).steps(stored(null, 58)))
        .singleElement()
        .satisfies(step -> assertThat(step.text()).contains("disarm"));
  }

  @Test
  void stopsTheWriterOfAFloodFirst() {
    SpaceAdvice flood = new SpaceAdvice(space(20, 20), false, true, 0, "m1");

    assertThat(text(flood.steps(stored(null, 19))))
        .startsWith("Find the client that writes")
        .contains("--quota-backend-bytes")
        .doesNotContain("defrag");
    assertThat(text(flood.steps(stored(null, 1)))).contains("defrag --compact]");
  }
}
