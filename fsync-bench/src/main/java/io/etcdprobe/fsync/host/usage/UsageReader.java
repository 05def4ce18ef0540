package io.etcdprobe.fsync.host.usage;

import io.etcdprobe.core.attribution.host.Amounts;
import io.etcdprobe.core.attribution.host.FindingUsers;
import io.etcdprobe.core.attribution.host.FindingUsers.Sight;
import io.etcdprobe.core.attribution.host.LoadCulprits;
import io.etcdprobe.core.attribution.host.Place;
import io.etcdprobe.core.attribution.host.Throttle;
import io.etcdprobe.core.attribution.host.Usage;
import io.etcdprobe.core.attribution.host.UsageHistory;
import io.etcdprobe.core.common.storage.StorageStack;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.fsync.host.facts.Disks;
import io.etcdprobe.fsync.host.facts.StackReader;
import io.etcdprobe.fsync.host.noise.OpenFiles;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which processes use the resources of a member's machine, and adds those processes to the
 * findings (the detected problems). One thread calls {@link #look} about once a second, and another
 * calls {@link #search}.
 */
public final class UsageReader {

  private static final long SECTOR_BYTES = 512;

  /**
   * Minimum disk write rate at which we check whether the container runtime is unmounting a
   * container.
   */
  private static final long FLUSH_BYTES_PER_SECOND = 2_000_000;

  /**
   * The path where the host's cgroups are mounted when etcd-probe runs in a container. There,
   * /sys/fs/cgroup shows only the container's own cgroups.
   */
  public static final Path HOST_CGROUPS = Path.of("/host/sys/fs/cgroup");

  private final Path proc;
  private final Path sys;
  private final LongSupplier cost;
  private final ProcessAccounts processes;
  private final GroupAccounts groups;
  private final PodNames pods;
  private final RuntimeReader runtime;
  private final KernelFile file = new KernelFile();
  private final long[] stat = new long[14];
  private final ScanSchedule schedule = new ScanSchedule();
  private final UsageHistory ofProcesses = new UsageHistory();
  private final UsageHistory ofGroups = new UsageHistory();
  private final FindingUsers findings =
      new FindingUsers(List.of(ofProcesses, ofGroups), this::place, this::throttle);
  private final Throttles throttles;
  private volatile @Nullable StorageStack stack;
  private String device = "";
  private Set<String> disks = Set.of();
  private Set<String> numbers = Set.of();
  private @Nullable OpenFiles open;
  private int copies = 1;
  private boolean onlyDisks;
  private Amounts total = Amounts.NONE;
  private long totalAt;
  private long dirtyBefore;

  /**
   * Bytes that the disks have discarded (TRIM) since boot. It is -1 until their counters are first
   * read.
   */
  private long discarded = -1;

  private volatile Sight sight = Sight.NONE;
  private volatile boolean wrong;

  /** Creates a reader for the local machine. */
  public UsageReader() {
    this(() -> ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
  }

  UsageReader(LongSupplier cost) {
    this(
        Path.of("/proc"),
        Path.of("/sys"),
        Files.isDirectory(HOST_CGROUPS) ? HOST_CGROUPS : Path.of("/sys/fs/cgroup"),
        Path.of("/var/log"),
        cost);
  }

  /**
   * Creates a reader for the given directories.
   *
   * @param cost supplies the current thread's CPU time in nanoseconds, to measure the cost of a
   *     scan
   */
  UsageReader(Path proc, Path sys, Path cgroups, Path logs, LongSupplier cost) {
    this.cost = cost;
    this.proc = proc;
    this.sys = sys;
    this.processes = new ProcessAccounts(proc);
    this.runtime = new RuntimeReader(proc);
    this.groups = new GroupAccounts(cgroups);
    this.throttles = new Throttles(proc, cgroups);
    this.pods = new PodNames(logs);
  }

  /**
   * Reads the I/O counters of the disks, and scans all processes and cgroups if a scan is due.
   *
   * @param host the current state of the machine
   */
  public void look(HostReading host, long nanoTime) {
    look(host, host.device(), nanoTime);
  }

  /**
   * Reads the I/O counters of the disks that a device is built on. Also scans all processes and
   * cgroups if a scan is due.
   *
   * @param followed the device, or null if it is unknown
   */
  void look(HostReading host, HostReading.@Nullable Device followed, long nanoTime) {
    follow(followed == null ? "" : followed.name());
    stack =
        host.stacks().stream()
            .filter(each -> each.layers().stream().anyMatch(layer -> layer.device().equals(device)))
            .findFirst()
            .orElse(null);
    long discardedBefore = discarded;
    Amounts now = total(host);
    ofProcesses.discarded(
        nanoTime, discardedBefore < 0 ? 0 : (discarded - discardedBefore) / copies);
    long dirty = dirtyBytes();
    ofProcesses.total(nanoTime, once(now), dirty);
    ofGroups.total(nanoTime, now, dirty);
    ofProcesses.cpus(host.cpus());
    ofGroups.cpus(host.cpus());
    double seconds = Math.max(0.1, (nanoTime - totalAt) / 1e9);
    Amounts since = totalAt == 0 ? Amounts.NONE : now.since(total);
    double dirtied = totalAt == 0 ? 0 : ((double) dirty - dirtyBefore) / seconds;
    dirtyBefore = dirty;
    total = now;
    totalAt = nanoTime;
    Amounts perSecond =
        new Amounts(
            Math.round(since.writtenBytes() / seconds),
            Math.round(since.readBytes() / seconds),
            Math.round(since.processorNanos() / seconds),
            0);
    if (schedule.due(nanoTime, wrong, perSecond, Math.max(0, dirtied))) {
      long begin = cost.getAsLong();
      List<Usage> used = processes.read(nanoTime, open, onlyDisks);
      ofProcesses.dirty(dirtyBytes());
      ofProcesses.add(nanoTime, used);
      runtime.pulling(processes.writingDaemons(), nanoTime).forEach(ofProcesses::saw);
      ofGroups.add(nanoTime, groups.read(nanoTime, numbers));
      if (processes.skipped() || groups.skipped()) {
        ofProcesses.skipped(nanoTime);
      }
      pods.refresh();
      schedule.read(nanoTime, cost.getAsLong() - begin);
      boolean all = processes.seesOthers() && (processes.seesIo() || groups.seesDisk());
      sight =
          all ? Sight.ALL : processes.seesOthers() || groups.seesDisk() ? Sight.PART : Sight.NONE;
    }
    // An unmount flushes dirty pages. So look for one only if the disk is busy and most of its
    // writes are old dirty pages.
    if (perSecond.writtenBytes() >= FLUSH_BYTES_PER_SECOND
        && -dirtied >= once(perSecond).writtenBytes() / 2.0) {
      runtime.unmounting(processes.unmounters(), nanoTime).forEach(ofProcesses::saw);
    }
  }

  /** Switches to another device if the volume was replaced. */
  private void follow(String name) {
    if (name.equals(device)) {
      return;
    }
    if (!device.isEmpty() && !name.isEmpty()) {
      // Forget the history, because the counters of the old and the new device cannot be compared.
      ofProcesses.clear();
      ofGroups.clear();
      totalAt = 0;
    }
    device = name;
    discarded = -1;
    Disks known = new Disks(proc, sys);
    disks = known.under(name);
    copies = StackReader.layoutOnly(sys).read(null, name).copies();
    open = disks.isEmpty() ? null : new OpenFiles(proc, known, disks);
    onlyDisks = disks.containsAll(physical());
    Set<String> found = new HashSet<>();
    for (String disk : disks) {
      if (file.read(sys.resolve("class/block").resolve(disk), "dev")) {
        found.add(file.text().strip());
      }
    }
    numbers = found;
  }

  /**
   * Returns the machine's physical disks. Excludes devices in RAM and devices that are built on
   * other devices.
   */
  private Set<String> physical() {
    Path blocks = sys.resolve("class/block");
    String[] names = blocks.toFile().list();
    Set<String> physical = new HashSet<>();
    for (String name : names == null ? new String[0] : names) {
      if (Files.exists(blocks.resolve(name).resolve("device"))) {
        physical.add(name);
      }
    }
    return physical;
  }

  /**
   * Returns the total disk and CPU usage since boot. Also updates {@link #discarded}, the bytes
   * that the disks have discarded (TRIM).
   */
  private Amounts total(HostReading host) {
    long written = 0;
    long read = 0;
    discarded = 0;
    for (String disk : disks) {
      if (file.read(sys.resolve("class/block").resolve(disk), "stat")) {
        file.numbers(0, stat);
        read += Math.max(0, stat[2]) * SECTOR_BYTES;
        written += Math.max(0, stat[6]) * SECTOR_BYTES;
        // Linux has this field since 4.18.
        discarded += Math.max(0, stat[13]) * SECTOR_BYTES;
      }
    }
    Long busy = host.busyNanos();
    return new Amounts(written, read, busy == null ? 0 : busy, 0);
  }

  /**
   * Divides the written bytes by the number of RAID copies, so that each write counts once. Cgroup
   * and disk counters include all copies, but process counters do not.
   */
  private Amounts once(Amounts ofDisks) {
    return copies == 1
        ? ofDisks
        : new Amounts(
            ofDisks.writtenBytes() / copies, ofDisks.readBytes(), ofDisks.processorNanos(), 0);
  }

  /** Returns the bytes that the kernel still has to write to any disk (proc_meminfo(5)). */
  private long dirtyBytes() {
    boolean read = file.read(proc, "meminfo");
    long dirty = read ? file.after("Dirty:") : -1;
    long writeback = read ? file.after("Writeback:") : -1;
    return dirty < 0 || writeback < 0 ? Long.MAX_VALUE : (dirty + writeback) * 1024;
  }

  /**
   * Searches for the processes that used this machine's resources during its member's problems.
   *
   * @param member the member on this machine
   * @param nanoTime the time of the report
   */
  public LoadCulprits search(WatchReport report, String member, long nanoTime) {
    LoadCulprits found = findings.search(report, member, sight, nanoTime);
    wrong = findings.stalling();
    return found;
  }

  private Place place(String group) {
    return pods.named(Place.of(group));
  }

  private Optional<Throttle> throttle(String group) {
    return Optional.ofNullable(throttles.of(group, stack));
  }
}
