package io.etcdprobe.export.html;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.storage.StackText;
import io.etcdprobe.core.common.storage.StorageStack;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.export.text.Quantity;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The view model of {@code watch/machine.jte}, which shows the machine on which the sidecar's etcd
 * member runs.
 */
public record MachineCard(HostReading host) {

  /** Returns the fraction of the volume that is in use. The volume's size must be known. */
  public double volumeUsed() {
    return 1 - (double) host.volume().freeBytes() / host.volume().sizeBytes();
  }

  /**
   * Returns how long tasks had to wait, according to the kernel's pressure stall information (PSI)
   * and CPU steal counter. Each key is a label for the page.
   */
  public Map<String, Duration> waits() {
    Map<String, Duration> waits = new LinkedHashMap<>();
    put(waits, "CPU pressure", host.pressure().cpuNanos());
    put(waits, "I/O pressure", host.pressure().ioNanos());
    put(waits, "Memory pressure", host.pressure().memoryNanos());
    put(waits, "CPU steal", host.stealNanos());
    return waits;
  }

  private static void put(Map<String, Duration> waits, String label, @Nullable Long nanos) {
    if (nanos != null) {
      waits.put(label, Duration.ofNanos(nanos));
    }
  }

  /** Describes a device's writes and flushes, with their mean latencies. */
  public static String activity(HostReading.Device device) {
    StringBuilder text = new StringBuilder();
    text.append(Formats.grouped(device.writes()))
        .append(" writes, ")
        .append(Quantity.bytes(device.writtenBytes()));
    if (device.writes() > 0) {
      text.append(", ").append(mean(device.writeNanos(), device.writes())).append(" each");
    }
    if (device.flushes() != null) {
      text.append("; ").append(Formats.grouped(device.flushes())).append(" flushes");
      if (device.flushNanos() != null && device.flushes() > 0) {
        text.append(", ").append(mean(device.flushNanos(), device.flushes())).append(" each");
      }
    }
    return text.toString();
  }

  private static String mean(long nanos, long count) {
    return LatencyText.of((double) nanos / count);
  }

  /** Describes the free space, and the layers under the volume if there are any. */
  public String volume() {
    Long free = host.volume().provenFreeBytes();
    StorageStack stack = host.volume().stack();
    return (free == null ? "An unknown part" : Quantity.bytes(free))
        + " free of "
        + Quantity.bytes(host.volume().sizeBytes())
        + (stack != null && stack.layered() ? ", " + new StackText(stack, false).line() : "");
  }
}
