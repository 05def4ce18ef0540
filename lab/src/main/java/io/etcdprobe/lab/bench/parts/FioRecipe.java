package io.etcdprobe.lab.bench.parts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.lab.process.GatedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the fio command that is commonly used to test a disk for etcd: {@code fio --rw=write
 * --ioengine=sync --fdatasync=1 --size=22m --bs=2300}.
 */
public final class FioRecipe implements AutoCloseable {

  private final Path directory;
  private final Path output;
  private final GatedProcess process;

  /** The fdatasync count and latencies that fio reports. Latencies are in nanoseconds. */
  public record Syncs(long count, double mean, double p50, double p99, double max) {}

  /** Prepares the usual command, which writes as fast as it can. */
  public FioRecipe(Path directory) throws IOException {
    this(directory, List.of("--size=22m", "--bs=2300"));
  }

  /**
   * Prepares the same command with a given load. The file is large enough for all writes, because
   * overwriting is faster than appending.
   *
   * @param rate writes per second
   * @param bytes the size of a write
   */
  public FioRecipe(Path directory, int rate, int bytes, int seconds) throws IOException {
    this(
        directory,
        List.of(
            "--size=" + Math.max(22L << 20, (seconds + 1L) * rate * bytes),
            "--bs=" + bytes,
            "--rate_iops=" + rate,
            "--runtime=" + seconds));
  }

  private FioRecipe(Path directory, List<String> load) throws IOException {
    this.directory = directory;
    output = Files.createTempFile("etcd-probe-bench-", ".json");
    List<String> command =
        new ArrayList<>(
            List.of("fio", "--name=bench", "--rw=write", "--ioengine=sync", "--fdatasync=1"));
    command.addAll(load);
    command.addAll(List.of("--directory=" + directory, "--output-format=json"));
    process = new GatedProcess(command, output);
  }

  public long pid() {
    return process.pid();
  }

  public Syncs run(long timeoutSeconds) throws IOException, InterruptedException {
    process.go();
    int status = process.await(timeoutSeconds);
    String text = Files.readString(output);
    if (status != 0) {
      throw new IOException("fio failed: " + text.strip());
    }
    return parse(text);
  }

  /** Parses fio's JSON output, skipping any messages that fio prints before it. */
  static Syncs parse(String text) throws IOException {
    int begin = text.indexOf('{');
    JsonNode latency =
        new ObjectMapper()
            .readTree(begin < 0 ? "{}" : text.substring(begin))
            .at("/jobs/0/sync/lat_ns");
    if (latency.path("N").asLong() == 0) {
      throw new IOException(
          "no fdatasync figures in the output of fio: " + text.lines().findFirst());
    }
    JsonNode percentile = latency.path("percentile");
    return new Syncs(
        latency.path("N").asLong(),
        latency.path("mean").asDouble(),
        percentile.path("50.000000").asDouble(Double.NaN),
        percentile.path("99.000000").asDouble(Double.NaN),
        latency.path("max").asDouble());
  }

  @Override
  public void close() throws IOException {
    process.close();
    Files.deleteIfExists(directory.resolve("bench.0.0"));
    Files.deleteIfExists(output);
  }
}
