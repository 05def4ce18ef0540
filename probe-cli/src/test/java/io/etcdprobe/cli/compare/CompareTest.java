package io.etcdprobe.cli.compare;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code compare} with the results of two real runs, one on a disk and one on tmpfs. */
class CompareTest {

  private static final ObjectMapper MAPPER = new ObjectMapper();

  @TempDir private static Path results;
  private static Path disk;
  private static Path memory;

  @BeforeAll
  static void measure() throws Exception {
    disk = measured("disk.json", Files.createDirectory(results.resolve("measured")));
    Path inMemory = Files.createTempDirectory(Path.of("/dev/shm"), "compare");
    try {
      memory = measured("memory.json", inMemory);
    } finally {
      Files.delete(inMemory);
    }
  }

  private static Path measured(String name, Path directory) throws Exception {
    Path output = results.resolve(name);
    ProbeProcess.inside(
        "disk",
        "--count=300",
        "--warmup=0s",
        "--no-burst",
        "--output=" + output,
        directory.toString());
    return output;
  }

  @Test
  void ranksTmpfsBelowRealDisk() throws Exception {
    Result worse = compare(memory.toString(), disk.toString());
    assertThat(worse.text())
        .contains("disk.json ranks first: memory.json can lose data")
        .contains("tmpfs");
    assertThat(worse.status()).isZero();
  }

  @Test
  void saysWhenIntervalsOverlap() throws Exception {
    Path again = changed("again.json", "/", "start", "\"2026-01-02T03:04:05Z\"");

    Result result = compare(disk.toString(), again.toString());

    assertThat(result.text()).contains("interval overlaps that of again.json");
    assertThat(result.status()).isZero();
  }

  @Test
  void printsComparisonAsJson() throws Exception {
    JsonNode comparison =
        MAPPER.readTree(compare("--format=json", disk.toString(), memory.toString()).out());

    assertThat(comparison.at("/runs/1/unsafe").asBoolean()).isTrue();
    assertThat(comparison.at("/runs/1/file_system").asText()).isEqualTo("tmpfs");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "/workload|rate_per_second|null|were measured with --rate 150 and max. Measure both",
        "/workload|size_bytes|9000|with --size 2300 and 9000. Measure both",
        "/workload|pattern|\"fio\"|with --pattern etcd and fio. Measure both",
        "/|schema|\"etcd-probe/disk/v2\"|a newer etcd-probe wrote it",
        "/|schema|\"etcd-probe/watch/v1\"|it is not a result of etcd-probe disk",
        "/workload|measured_ns|0|other.json has no samples. Run etcd-probe disk again.",
        "/tool|name|\"x\"|disk.json and other.json are the same run. Pass the results of different",
      })
  void explainsInOneLineWhyRunsCannotBeCompared(
      String object, String key, String value, String line) throws Exception {
    Path other = changed("other.json", object, key, value);

    Result result = compare(disk.toString(), other.toString());

    assertThat(result.errLines()).hasSize(1).first().asString().startsWith("etcd-probe: ");
    assertThat(result.err()).contains(line);
    assertThat(result.out()).isEmpty();
    assertThat(result.status()).isEqualTo(3);
  }

  @Test
  void rejectsRunsWithVeryDifferentWriteRatesRegardlessOfArgumentOrder() throws Exception {
    String usual = disk.toString();
    String less = changed("less.json", "/workload", "rate_per_second", "100").toString();
    String more = changed("more.json", "/workload", "rate_per_second", "250").toString();

    assertThat(compare(usual, less, more).err())
        .contains("less.json and more.json cannot be compared")
        .contains("--rate 100 and 250");
    assertThat(compare(less, usual, more).err())
        .contains("less.json and more.json cannot be compared");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "/workload|interrupted|true|other.json was interrupted after",
        "/workload/timing|heartbeat_ns|200000000|different limits for stalls",
        "/host|steal_ratio|0.5|other.json, which added to the latencies",
        "/workload|rate_per_second|190|disk.json was measured with a --rate of 150, other.json with"
            + " 190, so part of the difference may come from the load",
        "/target|file_system|\"xfs2\"|other.json with xfs2, so part of the difference may come"
            + " from",
        "/target|mount_options|[\"x\"]|other.json with x, so part of the difference may come from",
      })
  void mentionsDifferencesInSetupBetweenComparedRuns(
      String object, String key, String value, String note) throws Exception {
    ObjectNode other = (ObjectNode) MAPPER.readTree(disk.toFile());
    other.put("start", "2026-01-02T03:04:05Z");
    ((ObjectNode) other.at(object)).set(key, MAPPER.readTree(value));
    Path file = results.resolve("other.json");
    MAPPER.writeValue(file.toFile(), other);

    assertThat(compare(disk.toString(), file.toString()).text()).contains(note);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\0',
      value = {
        "|it is empty",
        "fdatasync: 1ms|it is not JSON",
        "[1, 2]|it does not contain a JSON object",
        "{\"schema\": \"etcd-probe/disk/v1\", \"tool\": {\"na|it is truncated",
        "{\"fio version\": \"fio-3.36\"}|it is not a result of etcd-probe disk",
        "{\"schema\": \"etcd-probe/disk/v2\"}|a newer etcd-probe wrote it (etcd-probe/disk/v2, but",
        "{\"schema\": \"etcd-probe/disk/v1\"}|tool is missing"
      })
  void reportsInvalidFileInOneLine(String content, String line) throws Exception {
    Path file = Files.writeString(results.resolve("invalid.json"), content == null ? "" : content);

    Result result = compare(disk.toString(), file.toString());

    assertThat(result.errLines()).singleElement().asString().contains(file + ": " + line);
    assertThat(result.status()).isEqualTo(3);
  }

  @Test
  void requiresTwoExistingResultFiles() throws Exception {
    assertThat(compare(disk.toString()).err())
        .contains("only one result to compare. Pass two or more files.");
    assertThat(compare(disk.toString(), results + "/none").err()).contains("none does not exist");
  }

  private static Path changed(String name, String object, String key, String value)
      throws IOException {
    ObjectNode result = (ObjectNode) MAPPER.readTree(disk.toFile());
    ((ObjectNode) result.at(object.equals("/") ? "" : object)).set(key, MAPPER.readTree(value));
    Path file = results.resolve(name);
    MAPPER.writeValue(file.toFile(), result);
    return file;
  }

  private static Result compare(String... arguments) throws Exception {
    String[] all = new String[arguments.length + 1];
    all[0] = "compare";
    System.arraycopy(arguments, 0, all, 1, arguments.length);
    return ProbeProcess.inside(all);
  }
}
