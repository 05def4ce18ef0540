package io.etcdprobe.export.text.disk;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.storage.StackText;
import io.etcdprobe.core.common.storage.TargetFacts;
import io.etcdprobe.core.disk.EarlyEnd;
import io.etcdprobe.core.disk.WritePattern;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.Quantity;
import io.etcdprobe.export.text.Style;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Describes what a disk measurement will do, and the file system and device that it measures. */
public final class DiskHeader {

  /** Mount options that do not affect performance or durability. */
  private static final Set<String> USUAL = Set.of("rw", "seclabel", "inode64", "attr2", "noquota");

  private DiskHeader() {}

  /**
   * Writes the plan, which {@code -v} shows before the run.
   *
   * @throws java.io.UncheckedIOException if {@code out} fails
   */
  public static void render(String path, DiskPlan plan, Style style, Appendable out) {
    Page page = new Page(out, style);
    page.text(intent(plan, path));
    String tooShort = tooShort(plan);
    if (!tooShort.isEmpty()) {
      page.labelled("note", tooShort);
    }
    page.blank();
  }

  private static String intent(DiskPlan plan, String path) {
    String what =
        switch (plan.pattern()) {
          case ETCD -> "Measuring fsync as etcd does it in ";
          case FIO -> "Measuring fsync as the fio recipe does it in ";
          case DSYNC -> "Measuring O_DSYNC writes in ";
          case DIRECT -> "Measuring O_DIRECT and O_DSYNC writes in ";
        };
    String rate =
        plan.ratePerSecond() == 0
            ? "writes back to back"
            : Quantity.rate(plan.ratePerSecond()) + " writes/s";
    return what
        + path
        + ": "
        + rate
        + " of "
        + Quantity.bytes(plan.sizeBytes())
        + length(plan)
        + ". Ctrl-C ends it early.";
  }

  private static String length(DiskPlan plan) {
    StringBuilder length = new StringBuilder();
    if (plan.plannedNanos() > 0) {
      length
          .append(plan.full() ? " for " : " for at most ")
          .append(LatencyText.of(plan.plannedNanos()));
    }
    if (plan.count() > 0) {
      length
          .append(plan.plannedNanos() > 0 ? " or " : ", ")
          .append(plan.count())
          .append(" of them");
    }
    if (plan.pattern() == WritePattern.FIO) {
      length.append(" until its file is full");
    }
    if (plan.warmupNanos() > 0) {
      length.append(" after ").append(LatencyText.of(plan.warmupNanos())).append(" of warm-up");
    }
    if (plan.burstNanos() > 0) {
      length.append(", and back to back for at most ").append(LatencyText.of(plan.burstNanos()));
    }
    return length.toString();
  }

  /**
   * Explains why the planned run is too short for an OK verdict. Returns an empty string if the run
   * is long enough. A short run can still show that a disk is too slow.
   */
  private static String tooShort(DiskPlan plan) {
    boolean commits = plan.pattern() == WritePattern.ETCD && plan.full();
    long least = EarlyEnd.samplesNanos(plan.ratePerSecond(), commits);
    if (plan.plannedNanos() > 0 && plan.plannedNanos() < least) {
      return "%s is too short for an OK, which takes %s%s. Use --duration %ss or more."
          .formatted(
              LatencyText.of(plan.plannedNanos()),
              EarlyEnd.MIN_SAMPLES,
              commits && (plan.ratePerSecond() == 0 || plan.ratePerSecond() >= 10)
                  ? " database commits at under 10 per second"
                  : " writes",
              (least + 9_999_999_999L) / 10_000_000_000L * 10);
    }
    return plan.count() > 0 && plan.count() < EarlyEnd.MIN_SAMPLES
        ? plan.count() + " writes are too few for an OK, which takes " + EarlyEnd.MIN_SAMPLES
        : "";
  }

  /** Describes the file system, its mount point and options, and its free space. */
  public static String fileSystem(TargetFacts target) {
    List<String> options =
        target.mountOptions().stream().filter(option -> !USUAL.contains(option)).toList();
    return "%s from %s at %s%s, %s of %s free"
        .formatted(
            target.fileSystem(),
            target.mountSource(),
            target.mountPoint(),
            options.isEmpty() ? "" : " (" + String.join(", ", options) + ")",
            target.freeUnknown() ? "an unknown part" : Quantity.bytes(target.freeBytes()),
            Quantity.bytes(target.totalBytes()));
  }

  /** Describes the block device that holds the file system. */
  public static String device(TargetFacts target) {
    List<String> facts = new ArrayList<>();
    TargetFacts.BlockDevice device = target.device();
    if (device == null) {
      facts.add("unknown");
    } else {
      facts.add(
          device.partition() == null ? device.name() : device.partition() + " of " + device.name());
      if (device.model() != null) {
        facts.add(device.model());
      }
      if (device.sizeBytes() != null) {
        facts.add(Quantity.bytes(device.sizeBytes()));
      }
      if (device.rotational() != null) {
        facts.add(device.rotational() ? "rotational" : "solid state");
      }
      if (device.scheduler() != null) {
        facts.add("scheduler " + device.scheduler());
      }
      if (device.writeCache() != null) {
        facts.add("cache " + device.writeCache());
      }
      if (device.fua() != null) {
        facts.add(device.fua() ? "FUA" : "no FUA");
      }
      if (device.logicalBlockBytes() != null && device.physicalBlockBytes() != null) {
        facts.add(
            "blocks " + device.logicalBlockBytes() + "/" + device.physicalBlockBytes() + " B");
      }
      if (target.stack() != null && target.stack().layered()) {
        facts.set(0, new StackText(target.stack(), false).line());
      } else if (!device.backing().isEmpty()) {
        facts.add("on " + String.join(", ", device.backing()));
      }
    }
    if (target.container() != null) {
      facts.add("container: " + target.container());
    }
    if (target.guest()) {
      facts.add("virtualized: " + target.virtualization());
    }
    return String.join(", ", facts);
  }
}
