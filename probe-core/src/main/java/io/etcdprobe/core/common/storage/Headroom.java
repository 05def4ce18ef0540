package io.etcdprobe.core.common.storage;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.Plural;
import io.etcdprobe.core.common.text.Step;
import java.util.List;

/**
 * How much is left of something that etcd cannot work without.
 *
 * @param name what has the limit, such as {@code its volume}
 * @param used the part in use, in the unit of the kind
 * @param steps what makes more room, on the member's machine; empty if there is only general advice
 */
public record Headroom(Kind kind, String name, double used, double limit, List<Step> steps) {

  /** etcd preallocates a WAL segment of 64 MB, and exits if it cannot create the next (wal.go). */
  private static final long TWO_SEGMENTS = 2 * 64_000_000L;

  /** The database file grows 16 MiB at a time (bbolt, DefaultAllocSize). */
  private static final long TWO_GROWTH_STEPS = 32L << 20;

  /** This much is never a shortage, however small a part of the whole it is. */
  private static final long PLENTY_BYTES = 10_000_000_000L;

  /** The kubelet evicts pods from this level by default, so a healthy node stays below it. */
  private static final double TIGHT = 0.9;

  private static final long FEW_INODES = 100;

  /** The things that run out. */
  public enum Kind {
    /**
     * Bytes of the file system that holds the WAL. The warning level is the node exporter mixin's.
     */
    SPACE(0.95, "exits when it cannot create a 64 MB WAL segment"),
    /** Bytes of a file system that holds only the database. */
    DATABASE_SPACE(0.95, "exits when it cannot write to the database"),
    INODES(0.95, "exits when it cannot create a file"),
    /**
     * Bytes. dmeventd warns from 80%, but that is also where many pools are extended automatically.
     */
    POOL_DATA(0.9, "exits when it is full"),
    POOL_METADATA(0.9, "exits when it is full"),
    /** Bytes that the kernel cannot reclaim, which leaves out the page cache. */
    MEMORY(0.8, "stalls or is killed at the limit"),
    /** etcd itself warns from 80% (server/etcdserver/metrics.go). */
    DESCRIPTORS(0.8, "accepts no more clients"),
    /** Entries of a kernel table. Its level alone is never critical. */
    TABLE(0.9, ""),
    /** The same for a table whose count includes entries that its limit does not apply to. */
    OVERCOUNTED_TABLE(Double.POSITIVE_INFINITY, "");

    private final double warningRatio;
    private final String effect;

    Kind(double warningRatio, String effect) {
      this.warningRatio = warningRatio;
      this.effect = effect;
    }
  }

  /** Returns the data and the metadata of a thin pool, or nothing if they are not visible. */
  public static List<Headroom> ofPool(Layer pool) {
    String name = "the thin pool " + pool.name();
    return pool.usage()
        .filter(used -> !used.failed())
        .map(used ->
            List.of(
                new Headroom(
                    Kind.POOL_DATA,
                    name,
                    used.dataBytes(),
                    pool.sizeBytes(),
                    LayerSteps.MEASURED.extendPool(pool.name(), pool.sizeBytes())),
                new Headroom(
                    Kind.POOL_METADATA,
                    "the metadata of " + name,
                    used.metadataBytes(),
                    used.metadataLimitBytes(),
                    LayerSteps.MEASURED.extendMetadata(pool.name(), used.metadataLimitBytes()))))
        .orElse(List.of());
  }

  /** Returns what is left. */
  public double free() {
    return Math.max(0, limit - used);
  }

  /** Rates the present level. It is critical if etcd's next ordinary step can use up the rest. */
  public Status status() {
    double reserve =
        switch (kind) {
          case SPACE, POOL_DATA -> TWO_SEGMENTS;
          case DATABASE_SPACE -> TWO_GROWTH_STEPS;
          case INODES -> FEW_INODES;
          case POOL_METADATA -> 0.02 * limit;
          case MEMORY -> 0.05 * limit;
          case DESCRIPTORS -> 1;
          case TABLE, OVERCOUNTED_TABLE -> 0;
        };
    if (free() < reserve) {
      return Status.CRITICAL;
    }
    return used >= kind.warningRatio * limit && free() < PLENTY_BYTES ? Status.WARNING : Status.OK;
  }

  /** Returns whether a file system has so little room that seconds of growth are worth a look. */
  public boolean tight() {
    return (kind == Kind.SPACE || kind == Kind.DATABASE_SPACE)
        && used >= TIGHT * limit
        && free() < PLENTY_BYTES;
  }

  /** Describes the present level. */
  public String text() {
    String level =
        switch (kind) {
          case MEMORY ->
              "it holds %s of its memory limit of %s, without the page cache"
                  .formatted(ValueText.percent(used / limit), amount(limit));
          case DESCRIPTORS ->
              "it has %s files and connections open (its open file limit leaves %s for clients)"
                  .formatted(Math.round(used), Math.round(limit));
          case TABLE, OVERCOUNTED_TABLE ->
              "%s is %s full (%d of %d in use)"
                  .formatted(
                      name, ValueText.percent(used / limit), Math.round(used), Math.round(limit));
          default ->
              "%s has %s free (%s)"
                  .formatted(name, amount(free()), ValueText.percent(free() / limit));
        };
    return level + (status() == Status.CRITICAL ? ", and etcd " + kind.effect : "");
  }

  /** Formats an amount with its unit. */
  public String amount(double value) {
    return switch (kind) {
      case INODES -> Plural.of(Math.round(value), "inode");
      case DESCRIPTORS -> Plural.of(Math.round(value), "file");
      case TABLE, OVERCOUNTED_TABLE -> Math.round(value) + " more";
      default -> ValueText.bytes(value);
    };
  }
}
