package io.etcdprobe.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SweepsTest {

  @Test
  void spreadsTheSampleOverAllCases() {
    assertThat(Sweeps.evenlySpaced(List.of(1, 2, 3, 4, 5, 6, 7, 8, 9), 3)).containsExactly(2, 5, 8);
  }

  @Test
  void takesEachCaseOnceIfThereAreTooFew() {
    assertThat(Sweeps.evenlySpaced(List.of(1, 2), 5)).containsExactly(1, 2);
    assertThat(Sweeps.evenlySpaced(List.of(), 5)).isEmpty();
  }
}
