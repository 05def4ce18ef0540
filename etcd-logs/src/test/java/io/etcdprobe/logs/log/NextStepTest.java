package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.testing.Steps;
import org.junit.jupiter.api.Test;

class NextStepTest {

  @Test
  void skipsSavedEtcdProbeOutput() {
    Explanation explanation =
        Answer.explained(
            """
            CRITICAL  m1: data lost (high confidence)

              culprit   m1 (the sources state the cause)
              evidence  m1 exited: member 8e9e05c52164694d has already been bootstrapped
            """);

    assertThat(explanation.incidents()).isEmpty();
    assertThat(explanation.sources().getFirst().problem()).contains("etcd-probe result");
  }

  @Test
  void saysHowToFindTheLogWhenInputIsEmpty() {
    Explanation explanation = Answer.explained("");

    assertThat(explanation.unknown()).doesNotContain("time range");
    assertThat(Steps.flat(explanation.unseen())).contains("`sudo etcd-probe explain`");
  }
}
