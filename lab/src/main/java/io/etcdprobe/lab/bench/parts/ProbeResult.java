package io.etcdprobe.lab.bench.parts;

import io.etcdprobe.core.common.latency.LatencyRecorder;
import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.disk.DiskReport;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;

/**
 * The result of a disk probe run, in a form that can be passed between processes.
 *
 * @param fromNanos the {@link System#nanoTime} at the start of the measurement. All processes on a
 *     machine share this clock.
 * @param toNanos the end of the measurement on the same clock
 * @param batches the number of batches written. Each batch is one write followed by one fdatasync.
 */
public record ProbeResult(
    long fromNanos,
    long toNanos,
    long proposals,
    long batches,
    long writtenBytes,
    Map<Phase, Histogram> latency) {

  public static ProbeResult of(DiskReport report) {
    long now = System.nanoTime();
    long from = now - ChronoUnit.NANOS.between(report.start(), Instant.now());
    Map<Phase, Histogram> latency = new EnumMap<>(Phase.class);
    for (Phase phase : Phase.values()) {
      latency.put(phase, report.latency(phase).histogram());
    }
    return new ProbeResult(
        from,
        from + report.workload().measuredNanos(),
        report.workload().counts().proposals(),
        report.workload().counts().batches(),
        report.workload().counts().writtenBytes(),
        latency);
  }

  /**
   * Returns the mean time in nanoseconds to write one simulated Raft proposal. This includes the
   * time between system calls.
   */
  public double periodNanos() {
    return (double) (toNanos - fromNanos) / proposals;
  }

  public Histogram of(Phase phase) {
    return latency.getOrDefault(phase, LatencyRecorder.emptyHistogram());
  }

  String encoded() {
    StringBuilder text =
        new StringBuilder(
            "run %d %d %d %d %d%n".formatted(fromNanos, toNanos, proposals, batches, writtenBytes));
    latency.forEach((phase, histogram) -> {
      ByteBuffer bytes = ByteBuffer.allocate(histogram.getNeededByteBufferCapacity());
      int length = histogram.encodeIntoCompressedByteBuffer(bytes);
      byte[] used = java.util.Arrays.copyOf(bytes.array(), length);
      text.append("phase ").append(phase).append(' ');
      text.append(Base64.getEncoder().encodeToString(used)).append('\n');
    });
    return text.toString();
  }

  /**
   * Parses the output of {@link #encoded}.
   *
   * @throws IllegalArgumentException if the lines are not a valid result. The message includes the
   *     lines.
   */
  static ProbeResult decode(List<String> lines) {
    long[] run = null;
    Map<Phase, Histogram> latency = new EnumMap<>(Phase.class);
    try {
      for (String line : lines) {
        String[] words = line.split(" ", -1);
        if (words[0].equals("run") && words.length == 6) {
          run = java.util.Arrays.stream(words).skip(1).mapToLong(Long::parseLong).toArray();
        } else if (words[0].equals("phase") && words.length == 3) {
          ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(words[2]));
          latency.put(Phase.valueOf(words[1]), Histogram.decodeFromCompressedByteBuffer(bytes, 1));
        }
      }
    } catch (DataFormatException | RuntimeException malformed) {
      throw new IllegalArgumentException("not a result: " + lines, malformed);
    }
    if (run == null) {
      throw new IllegalArgumentException("the probe failed: " + String.join(" ", lines));
    }
    return new ProbeResult(run[0], run[1], run[2], run[3], run[4], latency);
  }
}
