package io.etcdprobe.export.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.JsonSchema;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.compare.Comparison;
import io.etcdprobe.core.disk.compare.DiskComparison;
import io.etcdprobe.core.disk.compare.IncomparableException;
import io.etcdprobe.export.Comparisons;
import io.etcdprobe.export.Mutations;
import io.etcdprobe.export.Reports;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class CompareJsonTest {

  private static final ObjectMapper MAPPER = new ObjectMapper();

  @Test
  void schemaRejectsMissingAndUnknownKeys() throws IOException {
    Schemas.assertStrict("compare-v1", json(Comparisons.three()));
  }

  @Test
  void writesRunsBestFirstWithTheirIntervals() throws IOException {
    JsonNode comparison = json(Comparisons.stalling());

    assertThat(comparison.at("/runs/1/name").asText()).isEqualTo("after.json");
    assertThat(comparison.at("/runs/0/reasons").findValues("ci95")).isNotEmpty();
  }

  /**
   * Replaces one value at a time in a disk result, and compares the changed result with a healthy
   * result. The changed result may be rejected. If it is accepted, the JSON of the comparison must
   * match the schema.
   */
  @Test
  void malformedDiskResultIsRejectedOrProducesAValidComparison() throws Exception {
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    DocumentType.DISK.write(Reports.stalling(), written);
    List<byte[]> documents = Mutations.of(written.toByteArray());
    JsonSchema schema = Schemas.of("compare-v1");
    int compared = 0;
    // Try only every fifth document. The Mutations class cycles through twelve replacement values,
    // so every fifth document still gives a mix of values and fields.
    for (int i = 0; i < documents.size(); i += 5) {
      try {
        DiskReport strange = DocumentType.DISK.read(ResultObject.parse(documents.get(i)));
        Comparison comparison =
            DiskComparison.of("0", List.of("a", "b"), List.of(Reports.healthy(), strange));
        assertThat(schema.validate(json(comparison))).isEmpty();
        compared++;
      } catch (ResultException | IncomparableException refused) {
        assertThat(refused).hasMessageMatching("(?s).{5,400}");
      }
    }
    assertThat(compared).isBetween(documents.size() / 50, documents.size() / 5);
  }

  private static JsonNode json(Comparison comparison) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    DocumentType.COMPARE.write(comparison, out);
    return MAPPER.readTree(out.toByteArray());
  }
}
