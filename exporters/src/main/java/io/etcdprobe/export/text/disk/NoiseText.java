package io.etcdprobe.export.text.disk;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.HostNoise;
import io.etcdprobe.export.text.Quantity;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Disturbances by the machine and other processes, in a few lines. */
public final class NoiseText {

  private final HostNoise host;

  private NoiseText(HostNoise host) {
    this.host = host;
  }

  /** Lines by their short names, in the order in which they are shown. */
  public static Map<String, String> of(HostNoise host) {
    return new NoiseText(host).lines();
  }

  /** Advice about programs that wrote to the disk while it was too slow; null without them. */
  public static @Nullable String advice(DiskReport report) {
    List<HostNoise.OtherWriter> neighbours = report.neighbours();
    if (neighbours.isEmpty()) {
      return null;
    }
    List<String> wrote = new ArrayList<>();
    for (HostNoise.OtherWriter writer : neighbours) {
      wrote.add(
          "%s wrote %s to this disk%s"
              .formatted(
                  name(writer),
                  Quantity.bytes(writer.bytes()),
                  writer.stalls() == 0
                      ? ""
                      : ", during " + Quantity.count(writer.stalls(), "stall", "stalls")));
    }
    return String.join("; ", wrote)
        + ": measure again without that, or with a limit on it, before you choose another disk or"
        + " timing";
  }

  private static String name(HostNoise.OtherWriter writer) {
    return writer.command() + " (" + writer.pid() + ")";
  }

  private Map<String, String> lines() {
    Map<String, String> lines = new LinkedHashMap<>();
    lines.put("this process", process());
    lines.put("host", host());
    if (host.device() != null) {
      lines.put("device", device(host.device(), host.writtenPerDurableByte()));
    }
    if (!host.otherWriters().isEmpty()) {
      lines.put("others wrote", writers());
    }
    if (host.outliers().examined() > 0) {
      lines.put("outliers", outliers(host.outliers()));
    }
    return lines;
  }

  private String process() {
    List<String> facts = new ArrayList<>();
    if (!host.hiccups().isEmpty()) {
      facts.add(
          "an idle thread woke %s late at p99, %s at most"
              .formatted(
                  LatencyText.of(host.hiccups().quantileNanos(0.99)),
                  LatencyText.of(host.hiccups().maxNanos())));
    }
    facts.add(
        host.gcCount() == 0
            ? "no garbage collection"
            : Quantity.count(host.gcCount(), "garbage collection", "garbage collections")
                + " of "
                + LatencyText.of(host.gcNanos())
                + " in all");
    if (host.runDelayNanos() != null) {
      facts.add("the writer waited " + LatencyText.of(host.runDelayNanos()) + " for a processor");
    }
    return String.join("; ", facts);
  }

  private String host() {
    List<String> facts = new ArrayList<>();
    facts.add(
        "Linux " + host.kernel() + ", " + Quantity.count(host.cpus(), "processor", "processors"));
    if (host.stealRatio() != null) {
      facts.add("steal " + Quantity.percent(host.stealRatio()));
    }
    HostNoise.Pressure pressure = host.pressure();
    if (pressure != null) {
      facts.add(
          "some task waited for cpu %s, i/o %s, memory %s of the time"
              .formatted(
                  Quantity.percent(pressure.cpuSomeRatio()),
                  Quantity.percent(pressure.ioSomeRatio()),
                  Quantity.percent(pressure.memorySomeRatio())));
    }
    return String.join("; ", facts);
  }

  private static String device(HostNoise.DeviceActivity device, @Nullable Double perByte) {
    List<String> facts = new ArrayList<>();
    facts.add(
        "%s: %s of %s, %s of it journal, metadata and others"
            .formatted(
                device.name(),
                Quantity.count(device.writes(), "write", "writes"),
                Quantity.bytes(device.writtenBytes()),
                Quantity.bytes(device.othersWrittenBytes())));
    if (perByte != null) {
      facts.add(
          String.format(Locale.ROOT, perByte < 10 ? "%.1f" : "%.0f", perByte)
              + " bytes for each durable one");
    }
    if (device.flushes() != null && device.flushNanos() != null) {
      facts.add(
          Quantity.count(device.flushes(), "flush", "flushes")
              + (device.flushes() == 0
                  ? ""
                  : " of " + LatencyText.of((double) device.flushNanos() / device.flushes())));
    }
    if (device.reads() > 0) {
      facts.add(Quantity.count(device.reads(), "read", "reads"));
    }
    facts.add("busy " + Quantity.percent(device.busyRatio()));
    return String.join("; ", facts);
  }

  private String writers() {
    List<String> writers = new ArrayList<>();
    for (HostNoise.OtherWriter writer : host.otherWriters()) {
      writers.add(name(writer) + " " + Quantity.bytes(writer.bytes()));
    }
    return String.join(", ", writers);
  }

  private static String outliers(HostNoise.Outliers outliers) {
    return "%s over %s: %s while the whole host paused, %s while this process did"
        .formatted(
            Quantity.count(outliers.examined(), "write", "writes"),
            LatencyText.of(outliers.thresholdNanos()),
            outliers.withHost(),
            outliers.withProbe());
  }
}
