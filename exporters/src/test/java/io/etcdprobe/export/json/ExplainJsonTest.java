package io.etcdprobe.export.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.export.Explanations;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExplainJsonTest {

  private static JsonNode json(Explanation explanation) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    DocumentType.EXPLAIN.write(explanation, out);
    return new ObjectMapper().readTree(out.toByteArray());
  }

  @Test
  void everyExplanationMatchesSchema() throws IOException {
    Schemas.assertStrict("explain-v1", json(Explanations.stalledLeader()));
    for (Explanation other :
        List.of(Explanations.open(), Explanations.quiet(), Explanations.hostile())) {
      assertThat(Schemas.of("explain-v1").validate(json(other))).isEmpty();
    }
  }

  @Test
  void writesTheResponsibleMemberAndTheFileAndLineOfTheEvidence() throws IOException {
    JsonNode incident = json(Explanations.stalledLeader()).at("/incidents/0");

    assertThat(incident.at("/culprit/member").asText()).isEqualTo("m1");
    assertThat(incident.at("/culprit/cause").asText()).isEqualTo("disk-stall");
    assertThat(incident.at("/culprit/confidence").asText()).isEqualTo("high");
    assertThat(incident.at("/suspects/1/confidence").isNull()).isTrue();
    assertThat(incident.at("/time/from").asText()).isEqualTo("2026-12-01T03:17:00Z");
    assertThat(incident.at("/culprit/evidence/0/origin/source").asText()).isEqualTo("m1.log");
    assertThat(incident.at("/culprit/evidence/0/origin/line").asLong()).isEqualTo(118_004);
    assertThat(incident.at("/culprit/evidence/0/duration_ns/0").asLong()).isEqualTo(4_200_000_000L);
    assertThat(incident.at("/culprit/evidence/1/duration_ns/1").isNull()).isTrue();
  }

  @Test
  void includesKeysAndSizesOfSlowRequests() throws IOException {
    assertThat(json(Explanations.overloaded()).at("/incidents/0/culprit/evidence/0/requests"))
        .hasToString(
            "[{\"access\":\"list\",\"keys\":\"pods/*\",\"user\":null,\"count\":62,\"sized\":62,"
                + "\"found\":254200,\"bytes\":1922000000,\"over_second\":41}]");
  }

  @Test
  void writesNullCulpritWhenCauseIsUnknown() throws IOException {
    JsonNode document = json(Explanations.open());

    assertThat(document.at("/status").asText()).isEqualTo("open");
    assertThat(document.at("/blames")).isEmpty();
    assertThat(document.at("/incidents/0/culprit").isNull()).isTrue();
    assertThat(document.at("/incidents/0/suspects/0/member").asText()).isEqualTo("m1");
  }

  @Test
  void roundTripsExplanation() throws Exception {
    for (Explanation written :
        List.of(
            Explanations.stalledLeader(),
            Explanations.open(),
            Explanations.overloaded(),
            Explanations.hostile())) {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      DocumentType.EXPLAIN.write(written, out);

      assertThat(DocumentType.EXPLAIN.read(ResultObject.parse(out.toByteArray())))
          .isEqualTo(written);
    }
  }
}
