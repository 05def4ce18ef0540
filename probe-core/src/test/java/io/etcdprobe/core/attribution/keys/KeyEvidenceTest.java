package io.etcdprobe.core.attribution.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.StallPeriod;
import io.etcdprobe.testing.RecordBuilder;
import io.etcdprobe.testing.Steps;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyEvidenceTest {

  @Test
  void addsOnlyPermissionAdviceToAFindingWhenKeysCannotBeRead() {
    Instant now = Instant.EPOCH;
    Finding finding =
        new Finding(
                "m1",
                Cause.OVERLOAD,
                Severity.WARNING,
                now,
                "slow",
                List.of(),
                List.of(Step.of("Wait.")))
            .withImpact("Writes are slow.")
            .withLatestStall(new StallPeriod(now, now.plusSeconds(1)))
            .with("A backup ran", List.of(RecordBuilder.of(Contributor.class).build()));

    Finding changed = KeyEvidence.addPermissionAdvice(finding);

    assertThat(Steps.flat(changed.advice())).endsWith("read all keys.");
    assertThat(changed.withAdvice(finding.advice())).isEqualTo(finding);
  }
}
