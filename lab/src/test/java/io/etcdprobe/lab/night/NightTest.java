package io.etcdprobe.lab.night;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NightTest {

  private static final List<Night> NIGHTS =
      IntStream.rangeClosed(1, 200).mapToObj(seed -> Night.draw(seed, List.of())).toList();

  @Test
  void seedFixesThePlan() {
    assertThat(Night.draw(1, List.of())).isEqualTo(NIGHTS.getFirst());
    assertThat(NIGHTS).extracting(Night::troubles).doesNotHaveDuplicates();
  }

  @Test
  void hasEveryTroubleInAboutHalfAnHour() {
    for (Night night : NIGHTS) {
      assertThat(night.seconds()).isBetween(28 * 60, 32 * 60);
      assertThat(night.troubles())
          .extracting(Trouble::kind)
          .containsExactlyInAnyOrder(Trouble.Kind.values());
      int end = 0;
      for (Trouble trouble : night.troubles()) {
        assertThat(trouble.at()).isGreaterThanOrEqualTo(end + 60);
        end = trouble.end();
      }
    }
  }

  @Test
  void diskWorsensAcrossCompactionAfterEarlierIncidents() {
    for (Night night : NIGHTS) {
      Trouble disk = find(night, Trouble.Kind.WORSENING_DISK);
      assertThat(night.compactions()).anyMatch(at -> at > disk.at() + 300 && at < disk.end() - 60);
      assertThat(night.troubles())
          .filteredOn(each -> !each.kind().planned() && each.end() < disk.at())
          .hasSizeGreaterThan(1);
    }
  }

  @Test
  void quorumIsLostByTwoMembers() {
    for (Night night : NIGHTS) {
      assertThat(find(night, Trouble.Kind.LOST_QUORUM).actions())
          .extracting(Trouble.Action::rank)
          .hasSize(2)
          .doesNotHaveDuplicates();
    }
  }

  @Test
  void shortenedNightKeepsTheFaultsOfItsSeed() {
    assertThat(Night.draw(1, List.of("overlap")).troubles())
        .extracting(Trouble::actions)
        .isEqualTo(List.of(find(NIGHTS.getFirst(), Trouble.Kind.OVERLAP).actions()));
    assertThatThrownBy(() -> Night.draw(1, List.of("flood"))).hasMessageContaining("lost-quorum");
  }

  private static Trouble find(Night night, Trouble.Kind kind) {
    return night.troubles().stream().filter(each -> each.kind() == kind).findFirst().orElseThrow();
  }
}
