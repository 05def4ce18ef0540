package io.etcdprobe.export.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.export.Mutations;
import io.etcdprobe.export.Reports;
import io.etcdprobe.testing.Sweeps;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class DiskReaderTest {

  static Stream<DiskReport> reports() {
    return Stream.of(Reports.healthy(), Reports.stalling(), Reports.empty(), Reports.hostile());
  }

  @ParameterizedTest
  @MethodSource("reports")
  void roundTripsReportWithoutLosingData(DiskReport report) throws Exception {
    byte[] written = written(report);

    DiskReport read = DocumentType.DISK.read(ResultObject.parse(written));

    assertThat(new String(written(read), StandardCharsets.UTF_8))
        .isEqualTo(new String(written, StandardCharsets.UTF_8));
  }

  @Test
  void readsOlderResultThatLacksNewerKeys() throws Exception {
    ObjectMapper mapper = new ObjectMapper();
    ObjectNode old = (ObjectNode) mapper.readTree(written(Reports.stalling()));
    old.remove("timeline");
    ((ObjectNode) old.get("workload")).remove("decided");
    old.remove("forecast");
    old.put("of_a_later_version", 1);

    DiskReport read = DocumentType.DISK.read(ResultObject.parse(mapper.writeValueAsBytes(old)));

    assertThat(read.timeline().points()).isEmpty();
    assertThat(read.forecast()).isNull();
    assertThat(read.stalls()).hasSize(2);
  }

  @Test
  void ignoresAnUnknownLatencyKeyThatANewerVersionWrote() throws Exception {
    ObjectMapper mapper = new ObjectMapper();
    byte[] written = written(Reports.stalling());
    ObjectNode later = (ObjectNode) mapper.readTree(written);
    later.withObjectProperty("latency").set("novelty", later.at("/latency/wal_fsync"));

    DiskReport read = DocumentType.DISK.read(ResultObject.parse(mapper.writeValueAsBytes(later)));

    assertThat(written(read)).isEqualTo(written);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "\"status\" : \"critical\"|\"status\" : \"fine\"|status is 'fine', which this version",
        "\"summary\"|\"x\"|verdict.summary is missing",
        "\"stall_count\" : 2|\"stall_count\" : \"2\"|stall_count has the wrong type",
        "\"size_bytes\" : 2300|\"size_bytes\" : 99999999999|workload.size_bytes is out of range",
        "\"start\" : \"2026|\"start\" : \"yesterday|start is invalid",
        "\"heartbeat_ns\" : 100000000|\"heartbeat_ns\" : 1|workload.timing is invalid",
        "etcd-probe/disk/v1|etcd-probe/disk/v2|a newer etcd-probe wrote it (etcd-probe/disk/v2",
        "etcd-probe/disk/v1|etcd-probe/watch/v1|it is not a result of etcd-probe disk",
        "\"steal_ratio\" : [|\"steal_ratio\" : [ 0,|timeline is invalid: its columns have different"
            + " lengths",
        "\"end_ns\" : [|\"end_ns\" : [ 9e18,|timeline.end_ns[0] has the wrong type",
        "\"histogram\" : \"H|\"histogram\" : \"X|a histogram is damaged"
      })
  void explainsWhyResultFileIsInvalid(String part, String other, String complaint)
      throws Exception {
    String written = new String(written(Reports.stalling()), StandardCharsets.UTF_8);
    assertThat(written).contains(part);

    byte[] changed = written.replace(part, other).getBytes(StandardCharsets.UTF_8);

    assertThatThrownBy(() -> DocumentType.DISK.read(ResultObject.parse(changed)))
        .isInstanceOf(ResultException.class)
        .hasMessageContaining(complaint);
  }

  @Test
  void throwsOnlyResultExceptionWhenAnyValueInAResultIsReplaced() throws Exception {
    int refused = 0;
    List<byte[]> documents = Sweeps.sample(Mutations.of(written(Reports.stalling())), 100);
    for (byte[] document : documents) {
      refused += isRejected(document) ? 1 : 0;
    }
    assertThat(refused).isBetween(documents.size() / 3, documents.size() - 1);
  }

  @Test
  void throwsOnlyResultExceptionWhenRandomBytesAreCorrupted() throws Exception {
    byte[] written = written(Reports.stalling());
    SplittableRandom random = new SplittableRandom(7);
    int refused = 0;
    int tries = Sweeps.count(2000);
    for (int i = 0; i < tries; i++) {
      byte[] damaged = written.clone();
      for (int k = random.nextInt(1, 4); k > 0; k--) {
        damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(32, 127);
      }
      if (i % 4 == 0) {
        damaged = Arrays.copyOf(damaged, random.nextInt(damaged.length));
      }
      refused += isRejected(damaged) ? 1 : 0;
    }
    assertThat(refused).isBetween(tries / 4, tries - 1);
  }

  @Test
  void reportsTruncatedFileWhereverItIsCutOff() throws Exception {
    byte[] written = written(Reports.empty());
    for (int length = 1; length < written.length - 1; length++) {
      byte[] cut = Arrays.copyOf(written, length);
      assertThatThrownBy(() -> ResultObject.parse(cut))
          .as("%d bytes", length)
          .hasMessage("it is truncated");
    }
  }

  private static boolean isRejected(byte[] document) {
    try {
      DocumentType.DISK.read(ResultObject.parse(document));
      return false;
    } catch (ResultException reason) {
      assertThat(reason).hasMessageMatching("(?s).{5,300}");
      return true;
    }
  }

  private static byte[] written(DiskReport report) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    DocumentType.DISK.write(report, out);
    return out.toByteArray();
  }
}
