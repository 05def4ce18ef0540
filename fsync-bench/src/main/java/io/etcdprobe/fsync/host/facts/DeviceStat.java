package io.etcdprobe.fsync.host.facts;

import io.etcdprobe.core.common.storage.Layer;
import io.etcdprobe.core.disk.HostNoise.DeviceActivity;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The counters from a block device's stat file (Documentation/block/stat.rst). The file has 11
 * fields, 15 with discards, or 17 with flushes (since kernel 5.5). Times are in milliseconds, and a
 * sector is 512 bytes.
 */
public record DeviceStat(
    long reads,
    long readSectors,
    long writes,
    long writtenSectors,
    long writeMillis,
    long inFlight,
    long busyMillis,
    long discards,
    long discardMillis,
    @Nullable Long flushes,
    @Nullable Long flushMillis) {

  /** Reads a stat file, or returns null if it is missing or malformed. */
  public static @Nullable DeviceStat read(Path file) {
    String text = SmallFile.text(file);
    return text == null ? null : parse(text);
  }

  /** Parses the text of a stat file, or returns null if it is malformed. */
  public static @Nullable DeviceStat parse(String stat) {
    List<String> fields = ProcFs.fields(stat);
    if (fields.size() < 11) {
      return null;
    }
    try {
      boolean countsDiscards = fields.size() >= 15;
      boolean countsFlushes = fields.size() >= 17;
      return new DeviceStat(
          Long.parseLong(fields.getFirst()),
          Long.parseLong(fields.get(2)),
          Long.parseLong(fields.get(4)),
          Long.parseLong(fields.get(6)),
          Long.parseLong(fields.get(7)),
          Long.parseLong(fields.get(8)),
          Long.parseLong(fields.get(9)),
          countsDiscards ? Long.parseLong(fields.get(11)) : 0,
          countsDiscards ? Long.parseLong(fields.get(14)) : 0,
          countsFlushes ? Long.valueOf(fields.get(15)) : null,
          countsFlushes ? Long.valueOf(fields.get(16)) : null);
    } catch (NumberFormatException malformed) {
      return null;
    }
  }

  /**
   * Returns the device activity since an earlier reading taken {@code nanos} ago. This process
   * wrote {@code ownBytes} in that time.
   */
  public DeviceActivity since(DeviceStat earlier, String name, long nanos, long ownBytes) {
    long bytes = (writtenSectors - earlier.writtenSectors) * 512;
    return new DeviceActivity(
        name,
        writes - earlier.writes,
        bytes,
        (writeMillis - earlier.writeMillis) * 1_000_000,
        reads - earlier.reads,
        difference(flushes, earlier.flushes, 1),
        difference(flushMillis, earlier.flushMillis, 1_000_000),
        nanos <= 0 ? 0 : Math.clamp((busyMillis - earlier.busyMillis) * 1e6 / nanos, 0.0, 1.0),
        Math.max(0, bytes - ownBytes));
  }

  private static @Nullable Long difference(@Nullable Long now, @Nullable Long before, long factor) {
    return now == null || before == null ? null : (now - before) * factor;
  }

  Layer.Io io() {
    return new Layer.Io(writes, writeMillis, (readSectors + writtenSectors) * 512, inFlight);
  }
}
