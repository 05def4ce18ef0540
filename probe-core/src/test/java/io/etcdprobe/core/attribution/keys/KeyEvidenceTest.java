package io.etcdprobe.core.attribution.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Impact;
import io.etcdprobe.core.finding.LoadSource;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.StallPeriod;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.testing.RecordBuilder;
import io.etcdprobe.testing.Steps;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyEvidenceTest {

  @Test
  void changesOnlyTheAdviceOfAFindingWhenKeysCannotBeRead() {
    Instant now = Instant.EPOCH;
    Finding finding =
        new Finding(
                "m1",
                Cause.QUOTA,
                Severity.WARNING,
                now,
                "slow",
                List.of(),
                List.of(Step.of("Wait.")))
            .withImpact(
                new Impact(
                    Impact.Effect.MEMBER_DELAYS,
                    1,
                    Impact.LocalApiServer.NONE,
                    false,
                    7_000_000_000L))
            .withLatestStall(new StallPeriod(now, now.plusSeconds(1)))
            .withCulprit(LoadSource.of(List.of(RecordBuilder.of(Contributor.class).build())));

    Finding changed =
        KeyEvidence.addStored(
            finding, ReadResult.failed(0, 1, new ReadError(ReadError.Kind.FORBIDDEN, "denied")));

    assertThat(Steps.flat(changed.advice())).endsWith("read all keys.");
    assertThat(changed.withAdvice(finding.advice())).isEqualTo(finding);
  }
}
