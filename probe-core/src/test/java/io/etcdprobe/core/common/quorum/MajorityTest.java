package io.etcdprobe.core.common.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MajorityTest {

  /** Tries every way in which the unknown voters could turn out. */
  @Test
  void isCertainOnlyIfTheUnknownVotersCannotChangeTheAnswer() {
    for (int voters = 1; voters <= 9; voters++) {
      for (int working = 0; working <= voters; working++) {
        for (int out = 0; working + out <= voters; out++) {
          Set<QuorumState> outcomes = EnumSet.noneOf(QuorumState.class);
          for (int up = working; up <= voters - out; up++) {
            outcomes.add(up > voters - up ? QuorumState.KEPT : QuorumState.LOST);
          }

          assertThat(Majority.state(working, out, voters))
              .as("%d working and %d out of %d", working, out, voters)
              .isEqualTo(outcomes.size() > 1 ? QuorumState.UNKNOWN : outcomes.iterator().next());
        }
      }
    }
  }
}
