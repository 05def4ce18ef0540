package io.etcdprobe.core.check;

import static io.etcdprobe.core.common.limit.Status.CRITICAL;
import static io.etcdprobe.core.common.limit.Status.OK;
import static io.etcdprobe.core.common.limit.Status.UNKNOWN;
import static io.etcdprobe.core.common.limit.Status.WARNING;

import io.etcdprobe.core.check.CheckReport.Item;
import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.storage.StackText;
import io.etcdprobe.core.common.storage.StorageStack;
import io.etcdprobe.core.common.storage.TargetFacts;
import io.etcdprobe.core.common.storage.TargetWarning;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.disk.Bound;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.DiskWaits;
import io.etcdprobe.core.disk.HostNoise;
import io.etcdprobe.core.disk.Reason;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a machine is suitable for etcd, based on a disk test.
 *
 * @param disk the result of the disk test
 * @param clockSynchronized whether a time service sets the clock; null if unknown
 */
public record MachineChecklist(DiskReport disk, @Nullable Boolean clockSynchronized) {

  /** The free space that etcd needs: its default quota of 2 GiB plus six WAL segments of 64 MB. */
  private static final long NEEDED_BYTES = (2L << 30) + 6 * 64_000_000L;

  /** The release of Java 25, before which this program cannot have run. */
  private static final Instant EARLIEST = Instant.parse("2025-09-16T00:00:00Z");

  /**
   * The impact of a result and the recommended action.
   *
   * @param impact the effect on clients; may be empty
   * @param next the recommended steps
   */
  public record Footer(String impact, List<Step> next) {}

  private record Row(Item item, String headline, Footer advice) {}

  /**
   * Builds the check report.
   *
   * @param subject a description of what was checked
   * @param ofDisk the advice that belongs to the verdict of the disk test
   */
  public CheckReport report(String subject, Footer ofDisk) {
    Row speed = speed(ofDisk);
    List<Row> rows = List.of(speed, fileSystem(), cpu(), clock());
    Row lead = first(rows, CRITICAL).or(() -> first(rows, WARNING)).orElse(speed);
    return new CheckReport(
        disk.tool(),
        disk.start(),
        rows.stream()
            .flatMap(row -> Stream.ofNullable(row.item().status()))
            .reduce(OK, Status::worse),
        lead.headline(),
        subject,
        rows.stream().map(Row::item).toList(),
        lead.advice().impact(),
        Step.concat(
            lead.advice().next(),
            lead.item().status() == OK && Boolean.FALSE.equals(clockSynchronized)
                ? clock().advice().next()
                : List.of()),
        null,
        disk);
  }

  private static Optional<Row> first(List<Row> rows, Status status) {
    return rows.stream().filter(row -> row.item().status() == status).findFirst();
  }

  private Row speed(Footer ofDisk) {
    List<Reason> reasons =
        disk.verdict().reasons().stream().filter(reason -> reason.bound() != Bound.TARGET).toList();
    Optional<Reason> problem =
        reasons.stream().filter(reason -> reason.status().atLeast(Status.WARNING)).findFirst();
    if (problem.isPresent()) {
      Status status = problem.get().status();
      String headline =
          switch (problem.get().bound()) {
            case IO_ERROR -> "Writes fail with I/O errors";
            case STALL -> "Disk writes stall";
            default ->
                status == CRITICAL
                    ? "The disk is too slow for etcd"
                    : "The disk is slower than etcd recommends";
          };
      String because = DiskWaits.because(disk);
      if (disk.bottleneck() != null) {
        headline = "The " + disk.bottleneck().text();
      } else if (!because.isEmpty()) {
        boolean stalls = problem.get().bound() == Bound.STALL;
        headline = (stalls ? "Disk writes stall " : "Disk writes are slow ") + because;
      }
      return new Row(new Item(Topic.DISK, status, problem.get().text()), headline, ofDisk);
    }
    Optional<Reason> undecided =
        reasons.stream().filter(reason -> reason.status() == Status.UNKNOWN).findFirst();
    Optional<Reason.Decision> p99 =
        reasons.stream()
            .filter(reason -> reason.bound() == Bound.WAL_FSYNC_P99)
            .findFirst()
            .map(Reason::decision);
    if (undecided.isPresent() || p99.isEmpty()) {
      return new Row(
          new Item(
              Topic.DISK, UNKNOWN, undecided.map(Reason::text).orElse("no write was measured")),
          "It is unclear whether the disk is fast enough for etcd",
          ofDisk);
    }
    String text =
        "fsync p99 %s (limit %s), slowest %s%s"
            .formatted(
                ValueText.nanos(p99.get().measured()),
                ValueText.nanos(p99.get().limits().soft()),
                ValueText.nanos((double) disk.latency(Phase.WAL_FSYNC).maxNanos()),
                disk.backToBack() == null
                    ? ""
                    : "; " + Math.round(disk.backToBack().perSecond()) + " writes/s");
    return new Row(new Item(Topic.DISK, OK, text), "This machine can run etcd", ofDisk);
  }

  private Row fileSystem() {
    TargetFacts target = disk.target();
    StorageStack stack = target.stack();
    String facts =
        "%s at %s, %s"
            .formatted(
                stack != null && stack.layered()
                    ? new StackText(stack, false).line()
                    : target.fileSystem(),
                target.mountPoint(),
                target.freeUnknown()
                    ? "free space unknown"
                    : ValueText.bytes((double) target.freeBytes()) + " free");
    Optional<TargetWarning> problem =
        disk.warnings().stream().filter(TargetWarning::judged).findFirst();
    if (problem.isPresent()) {
      return new Row(
          new Item(Topic.FILESYSTEM, WARNING, problem.get().text()),
          "The file system is not suitable for etcd",
          new Footer("", problem.get().advice()));
    }
    boolean small = target.totalBytes() > 0 && target.freeBytes() < NEEDED_BYTES;
    return new Row(
        new Item(Topic.FILESYSTEM, small ? WARNING : OK, facts),
        "There is too little free space for etcd",
        new Footer(
            "etcd exits when its volume is full.",
            List.of(
                Step.of(
                    "Free "
                        + ValueText.bytes((double) NEEDED_BYTES)
                        + " for the default quota and the WAL, or use a larger volume."))));
  }

  private Row cpu() {
    Double steal = disk.host().stealRatio();
    int cpus = disk.host().cpus();
    String text =
        cpus
            + (cpus == 1 ? " CPU, " : " CPUs, ")
            + (steal == null ? "steal is not visible" : ValueText.percent(steal) + " steal");
    Status status = steal == null ? null : disk.host().highSteal() ? WARNING : OK;
    return new Row(
        new Item(Topic.CPU, status, text),
        "The hypervisor takes CPU time from this machine",
        new Footer(
            "A leader that waits for a CPU sends its heartbeats late, which causes elections.",
            List.of(HostNoise.AGAINST_STEAL)));
  }

  private Item clockItem() {
    if (disk.start().isBefore(EARLIEST)) {
      return new Item(
          Topic.CLOCK, WARNING, "it shows " + disk.start().truncatedTo(ChronoUnit.SECONDS));
    }
    if (clockSynchronized == null) {
      return new Item(Topic.CLOCK, null, "its state is not visible in this sandbox");
    }
    return new Item(
        Topic.CLOCK,
        OK,
        clockSynchronized ? "synchronized" : "plausible. Note: no time service synchronizes it");
  }

  private Row clock() {
    return new Row(
        clockItem(),
        "The clock is wrong",
        new Footer(
            "If clocks drift apart, members can reject new certificates, and their logs can't be"
                + " compared.",
            List.of(Step.run("Turn on a time service", HostCommand.TIME_SYNC))));
  }
}
