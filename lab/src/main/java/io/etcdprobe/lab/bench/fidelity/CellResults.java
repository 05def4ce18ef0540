package io.etcdprobe.lab.bench.fidelity;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.etcdprobe.lab.bench.fidelity.FidelityRound.Measurement;
import io.etcdprobe.lab.bench.fidelity.FidelityRound.Pair;
import io.etcdprobe.lab.bench.fidelity.FidelityRound.Side;
import io.etcdprobe.lab.bench.fidelity.SyncStatistics.Sync;
import io.etcdprobe.lab.bench.figures.LatencyStatistic;
import io.etcdprobe.lab.bench.figures.PairedRatio;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.ToLongFunction;
import org.HdrHistogram.Histogram;

/**
 * Stores the results of all runs as one JSON object per line. Each line has every fdatasync of the
 * probe and of fio, and those of the etcd that ran beside each, grouped by second. An interrupted
 * benchmark resumes from this file.
 */
final class CellResults {

  static final LatencyStatistic[] FIGURES = {
    LatencyStatistic.MEAN, LatencyStatistic.P50, LatencyStatistic.P99
  };

  /** The suffix of a JSON key. It marks latencies that exclude the time spent waiting for a CPU. */
  private static final String DISK = "_disk";

  /** The prefix of a JSON key. It marks the latencies of the etcd that ran beside a program. */
  private static final String ETCD = "etcd_beside_";

  private static final long SEED = 29;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path file;
  private final List<JsonNode> turns = new ArrayList<>();

  /**
   * Reads the existing results. If a killed benchmark left an incomplete last line, appends a
   * newline to it.
   */
  CellResults(Path file) throws IOException {
    this.file = file;
    if (Files.exists(file)) {
      for (String line : Files.readAllLines(file)) {
        try {
          turns.add(JSON.readTree(line));
        } catch (JsonProcessingException halfWritten) {
          // The benchmark was killed while writing this line, so that run will be repeated.
        }
      }
      if (!Files.readString(file).endsWith("\n")) {
        Files.writeString(file, "\n", StandardOpenOption.APPEND);
      }
    }
  }

  /**
   * Returns the runs of one benchmark setup ({@link Cell}). Runs with an incomplete kernel trace
   * are left out.
   */
  List<JsonNode> of(Cell cell) {
    return turns.stream()
        .filter(turn -> turn.path("cell").asText().equals(cell.name()))
        .filter(turn -> turn.path("complete").asBoolean())
        .toList();
  }

  /**
   * Returns the size of the disk probe's simulated Raft proposals. The size comes from an earlier
   * run whose puts had the given value size. Returns 0 if there was no such run.
   */
  int proposalBytes(int valueBytes) {
    return turns.stream()
        .filter(turn -> turn.path("value_bytes").asInt() == valueBytes)
        .mapToInt(turn -> turn.path("proposal_bytes").asInt())
        .findFirst()
        .orElse(0);
  }

  /**
   * Returns the fdatasync latencies of the etcd that ran beside a program, in microseconds. Each
   * array holds the latencies of one second. The list covers all runs of the given {@link Cell}.
   */
  List<long[]> etcdBeside(Cell cell, Side side) {
    return seconds(cell, ETCD + side.label());
  }

  /** Compares a program's fdatasync latencies with those of the etcd that ran beside it. */
  PairedRatio ratio(Cell cell, Side side) {
    return ratio(cell, side.label());
  }

  /** Makes the same comparison without the time that the threads waited for a CPU. */
  PairedRatio ratioWithoutCpuWait(Cell cell, Side side) {
    return ratio(cell, side.label() + DISK);
  }

  private PairedRatio ratio(Cell cell, String label) {
    return new PairedRatio(seconds(cell, label), seconds(cell, ETCD + label), new Random(SEED));
  }

  private List<long[]> seconds(Cell cell, String label) {
    List<long[]> seconds = new ArrayList<>();
    for (JsonNode turn : of(cell)) {
      for (JsonNode second : turn.path(label)) {
        long[] times = new long[second.size()];
        for (int i = 0; i < times.length; i++) {
          times[i] = second.path(i).asLong();
        }
        seconds.add(times);
      }
    }
    return seconds;
  }

  void add(Cell cell, CellRound.Result result, int seconds) throws IOException {
    ObjectNode turn = JSON.createObjectNode();
    turn.put("cell", cell.name());
    turn.put("value_bytes", cell.bytes());
    turn.put("proposal_bytes", result.proposalBytes());
    boolean complete = true;
    for (Map.Entry<Side, Pair> side : result.seen().entrySet()) {
      Pair pair = side.getValue();
      complete &= pair.own().complete() && pair.etcd().complete();
      put(turn, side.getKey().label(), pair.own(), seconds);
      put(turn, ETCD + side.getKey().label(), pair.etcd(), seconds);
      if (side.getKey() == Side.PROBE) {
        put(turn.putObject("reported"), pair.own().reported());
        put(turn.putObject("kernel"), pair.own().wal().syncs);
      }
    }
    turn.put("complete", complete);
    turns.add(turn);
    Files.writeString(
        file,
        JSON.writeValueAsString(turn) + "\n",
        StandardCharsets.UTF_8,
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  private static void put(ObjectNode turn, String label, Measurement seen, int seconds) {
    List<List<Sync>> syncs = seen.wal().bySecond;
    put(turn.putArray(label), syncs, seconds, Sync::micros);
    put(turn.putArray(label + DISK), syncs, seconds, sync -> sync.micros() - sync.waited());
  }

  /**
   * Writes the fdatasync times as one JSON array per second. Missing seconds get an empty array,
   * because both programs of a pair must have the same number of seconds.
   */
  private static void put(
      ArrayNode node, List<List<Sync>> bySecond, int seconds, ToLongFunction<Sync> metric) {
    for (int second = 0; second < seconds; second++) {
      ArrayNode times = node.addArray();
      if (second < bySecond.size()) {
        bySecond.get(second).forEach(sync -> times.add(metric.applyAsLong(sync)));
      }
    }
  }

  private static void put(ObjectNode node, Histogram syncs) {
    for (LatencyStatistic metric : FIGURES) {
      double nanos = metric.of(syncs);
      if (!Double.isNaN(nanos)) {
        node.put(metric.label(), Math.round(nanos));
      }
    }
  }
}
