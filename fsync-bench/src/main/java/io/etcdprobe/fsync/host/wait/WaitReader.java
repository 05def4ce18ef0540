package io.etcdprobe.fsync.host.wait;

import io.etcdprobe.core.common.stall.Wait;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.storage.Layer;
import io.etcdprobe.core.common.storage.LayerFault;
import io.etcdprobe.core.common.storage.StackFaults;
import io.etcdprobe.core.common.storage.StorageStack;
import io.etcdprobe.fsync.host.facts.Cgroups;
import io.etcdprobe.fsync.host.facts.Cgroups.Limit;
import io.etcdprobe.fsync.host.facts.DeviceStat;
import io.etcdprobe.fsync.host.facts.Disks;
import io.etcdprobe.fsync.host.facts.Mount;
import io.etcdprobe.fsync.host.facts.ProcFs;
import io.etcdprobe.fsync.host.facts.StackReader;
import io.etcdprobe.fsync.host.supervisor.LimitOwners;
import io.etcdprobe.fsync.host.supervisor.MemoryReader;
import io.etcdprobe.fsync.host.wait.ThreadReader.Activity;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a process waits for, one sample at a time (decision 0060). The threads show whether
 * it waits, and in which call. The counters of its cgroups and disks show why. Not thread-safe.
 */
public final class WaitReader {
  /** The kernel functions in which a write waits for a frozen file system (fs/super.c). */
  private static final Set<String> FROZEN = Set.of("percpu_rwsem_wait", "__sb_start_write");

  /** A thread waits for a CPU if it was runnable but not running for this part of a sample. */
  private static final double DELAYED = 0.8;

  /**
   * A cgroup is at its I/O limit if it uses this part of it. It cannot use all of it with small
   * synced writes, because a flush is throttled but not counted.
   */
  private static final double AT_IO_LIMIT = 0.25;

  /** A bulk writer's queue drains before a flush, so a backlog still counts this long afterward. */
  private static final long BACKLOG_NANOS = 10_000_000_000L;

  /** The cgroups are read this often, and their counters are compared over the longer time. */
  private static final long COUNTERS_NANOS = 250_000_000;

  private static final long WINDOW_NANOS = 2_000_000_000L;

  /** The owner of a limit is looked up again after this time. */
  private static final long OWNERS_NANOS = 30_000_000_000L;

  /** The mount point of a file, and the kernel's name of its device, which is empty if unknown. */
  private record Volume(@Nullable WaitDetail mountPoint, String device) {}

  private record Counters(
      long nanos,
      List<Limit> cpu,
      List<Limit> memory,
      Map<String, List<Limit>> io,
      Map<String, DeviceStat> disks,
      Map<String, StorageStack> stacks,
      long swappedBytes,
      @Nullable WaitDetail freezer) {}

  private record Found(WaitReason reason, @Nullable WaitDetail detail) {}

  private final Path process;
  private final Path sys;
  private final Predicate<String> dataFile;
  private final ThreadReader threads;
  private final Cgroups cgroups;
  private final Map<Path, Volume> volumes = new HashMap<>();
  private final Deque<Counters> counters = new ArrayDeque<>();
  private Map<Path, Found> diskWaits = Map.of();
  private @Nullable Long backlogAt;
  private final Map<WaitDetail, WaitDetail> owners = new HashMap<>();
  private long ownersAt;

  /**
   * Creates a reader for a running process.
   *
   * @param process the process's directory in /proc
   * @param dataFile tells from a file's path whether a blocked write to it is a wait for the disk
   */
  public WaitReader(Path process, Predicate<String> dataFile) {
    this(process, Path.of("/sys"), dataFile);
  }

  WaitReader(Path process, Path sys, Predicate<String> dataFile) {
    this.process = process;
    this.sys = sys;
    this.dataFile = dataFile;
    this.threads = new ThreadReader(process);
    this.cgroups = new Cgroups(process, sys.resolve("fs/cgroup"));
  }

  /** Returns whether a thread waits in a write to standard output or standard error. */
  public boolean blockedOnLog() {
    return threads.read(0).stream().anyMatch(WaitReader::writesLog);
  }

  /** Returns whether a thread seems to be blocked or stopped. This reads no counters. */
  boolean blocked() {
    return threads.read(0).stream()
        .anyMatch(each -> each.state() == 'D' || each.state() == 'T' || writesLog(each));
  }

  /**
   * Samples the process now.
   *
   * @param fromNanos the time of the previous sample, on the monotonic clock
   * @param toNanos the current time
   */
  Wait read(long fromNanos, long toNanos) {
    List<Activity> all = threads.read(toNanos - fromNanos);
    Found found = null;
    if (!all.isEmpty()) {
      count(toNanos);
      found = classify(all, fromNanos, toNanos);
    }
    return found == null
        ? new Wait(fromNanos, toNanos, null, null)
        : new Wait(fromNanos, toNanos, found.reason, found.detail);
  }

  private @Nullable Found classify(List<Activity> all, long fromNanos, long toNanos) {
    // A stopped or frozen thread still shows its last call, which can be an fdatasync.
    if (all.stream().anyMatch(thread -> thread.state() == 'T')) {
      return new Found(WaitReason.STOPPED, WaitDetail.at(String.valueOf(process.getFileName())));
    }
    Counters first = counters.getFirst();
    Counters last = counters.getLast();
    if (last.freezer != null) {
      return new Found(WaitReason.FROZEN_CGROUP, last.freezer);
    }
    Limit memory = grown(first.memory, last.memory, 0);
    if (memory != null && all.stream().anyMatch(thread -> thread.faulted() || thread.inFault())) {
      return new Found(WaitReason.MEMORY_LIMIT, owned(memory.detail(), toNanos));
    }
    Found disk = diskWait(all, toNanos);
    // The disk comes first, because a bad disk also blocks a log that is stored on it.
    if (disk != null) {
      return disk;
    }
    if (all.stream().anyMatch(each -> !each.ran() && writesLog(each))) {
      return new Found(WaitReason.LOG_OUTPUT, null);
    }
    if (all.stream()
        .anyMatch(thread -> thread.mapped() >= 0 && dataFile.test(threads.file(thread.mapped())))) {
      return new Found(WaitReason.DATABASE_READ, null);
    }
    if (all.stream().anyMatch(Activity::inFault)) {
      WaitDetail swap =
          last.swappedBytes < first.swappedBytes ? new MemoryReader(cgroups).swap() : null;
      return new Found(swap == null ? WaitReason.PAGE_FAULT : WaitReason.SWAP, swap);
    }
    if (all.stream().anyMatch(thread -> thread.delayNanos() >= DELAYED * (toNanos - fromNanos))) {
      Limit cpu = grown(first.cpu, last.cpu, 0);
      WaitDetail weight = cpu == null ? cgroups.lowCpuWeight() : null;
      return cpu == null
          ? new Found(WaitReason.CPU_WAIT, weight == null ? null : owned(weight, toNanos))
          : new Found(WaitReason.CPU_LIMIT, owned(cpu.detail(), toNanos));
    }
    return null;
  }

  private WaitDetail owned(WaitDetail limit, long nowNanos) {
    if (owners.isEmpty() || nowNanos - ownersAt > OWNERS_NANOS) {
      owners.clear();
      ownersAt = nowNanos;
    }
    return owners.computeIfAbsent(
        limit, detail -> detail.with(new LimitOwners(cgroups).of(detail)));
  }

  /** Returns the most specific reason of the threads that wait for a data file, or null. */
  private @Nullable Found diskWait(List<Activity> all, long nowNanos) {
    Map<Path, Found> before = diskWaits;
    diskWaits = new HashMap<>();
    for (Activity thread : all) {
      Found found = diskWait(thread, nowNanos);
      if (found != null) {
        // The counters can stand still during one long wait, so the wait keeps its reason.
        boolean same = found.reason == WaitReason.DISK && !thread.ran();
        diskWaits.put(
            thread.directory(), same ? before.getOrDefault(thread.directory(), found) : found);
      }
    }
    return diskWaits.values().stream()
        .max(Comparator.comparingInt(each -> each.reason().diskRank()))
        .orElse(null);
  }

  /** Returns why a thread waits for a data file, or null if it does not. */
  private @Nullable Found diskWait(Activity thread, long nowNanos) {
    String file = thread.descriptor() < 0 ? "" : threads.file(thread.descriptor());
    if (!file.startsWith("/") || !dataFile.test(file)) {
      return null;
    }
    Path directory = Path.of(file).resolveSibling("");
    Volume volume = volumes.get(directory);
    if (volume == null) {
      volume = volume(directory);
      volumes.put(directory, volume);
      counters.add(readCounters(nowNanos));
    }
    return diskWait(thread, volume, nowNanos);
  }

  /**
   * Returns the lowest layer that explains a wait. LVM freezes a file system before it suspends its
   * device.
   */
  private Found diskWait(Activity thread, Volume volume, long nowNanos) {
    List<StorageStack> seen =
        counters.stream()
            .flatMap(each -> Stream.ofNullable(each.stacks.get(volume.device)))
            .toList();
    // Within a moment, any request looks stuck.
    boolean compared = seen.size() > 2;
    StorageStack stack = seen.getLast().since(seen.getFirst());
    StackFaults faults = new StackFaults(stack);
    Function<LayerFault, Found> slowLayer =
        fault -> new Found(WaitReason.SLOW_LAYER, WaitDetail.of(fault));
    return faults
        .blocking()
        .map(fault -> new Found(WaitReason.BLOCKED_LAYER, WaitDetail.of(fault)))
        .or(() ->
            Optional.of(new Found(WaitReason.FROZEN_FILESYSTEM, volume.mountPoint))
                .filter(_ -> FROZEN.contains(thread.channel())))
        .or(() -> faults.slowArray().filter(_ -> compared).map(slowLayer))
        .or(() ->
            stack.disks().stream()
                .filter(each -> slow(each.device(), nowNanos))
                .findFirst()
                .map(each -> {
                  Found found = slowDisk(each.device(), nowNanos);
                  return StackFaults.slowTarget(each)
                      .filter(_ -> found.reason() == WaitReason.DEVICE)
                      .map(slowLayer)
                      .orElse(found);
                }))
        .or(() ->
            stack.layers().stream()
                .flatMap(each -> ioLimit(each.device(), nowNanos).stream())
                .findFirst())
        .or(() -> faults.slowByItself().filter(_ -> compared).map(slowLayer))
        .orElse(new Found(WaitReason.DISK, null));
  }

  private Found slowDisk(String device, long nowNanos) {
    DeviceStat now = stat(device);
    if (now != null && discards(device, now, nowNanos)) {
      return new Found(WaitReason.DISCARDS, WaitDetail.at(device));
    }
    if (now != null && now.inFlight() >= Layer.Io.BACKLOG) {
      backlogAt = nowNanos;
    }
    boolean backlog = backlogAt != null && nowNanos - backlogAt < BACKLOG_NANOS;
    return new Found(WaitReason.DEVICE, new WaitDetail(device, "", "", backlog, null, null, true));
  }

  private Optional<Found> ioLimit(String device, long nowNanos) {
    Counters first = firstWith(device);
    Counters last = counters.getLast();
    return Optional.ofNullable(
            grown(
                first.io.getOrDefault(device, List.of()),
                last.io.getOrDefault(device, List.of()),
                AT_IO_LIMIT * (last.nanos - first.nanos) / 1e9))
        .map(limit -> new Found(WaitReason.IO_LIMIT, owned(limit.detail(), nowNanos)));
  }

  /**
   * Returns whether a disk is working on requests and is slow to complete them. A request that a
   * cgroup holds back has not reached the disk. A flush does not always count as in flight, but it
   * adds to the busy time.
   */
  private boolean slow(String device, long nowNanos) {
    Counters first = firstWith(device);
    DeviceStat then = first.disks.get(device);
    DeviceStat now = stat(device);
    long millis = (nowNanos - first.nanos) / 1_000_000;
    if (then == null || now == null || millis < Layer.Io.SLOW_MILLIS) {
      return false;
    }
    boolean working = now.inFlight() > 0 || now.busyMillis() - then.busyMillis() > millis / 2;
    long writes = now.writes() - then.writes();
    boolean stuck =
        now.inFlight() > 0
            && counters.stream()
                .filter(earlier -> nowNanos - earlier.nanos >= COUNTERS_NANOS)
                .map(earlier -> earlier.disks.get(device))
                .anyMatch(old -> old != null && old.inFlight() > 0 && old.writes() == now.writes());
    return stuck
        || (working
            && writes > 0
            && now.writeMillis() - then.writeMillis() >= Layer.Io.SLOW_MILLIS * writes);
  }

  /** Returns whether a device has worked on one discard after another for most of the time. */
  private boolean discards(String device, DeviceStat now, long nowNanos) {
    Counters first = firstWith(device);
    DeviceStat then = first.disks.get(device);
    return then != null
        && now.discards() - then.discards() > 1
        && 2 * (now.discardMillis() - then.discardMillis()) > (nowNanos - first.nanos) / 1_000_000;
  }

  private static boolean writesLog(Activity thread) {
    return thread.descriptor() == 1 || thread.descriptor() == 2;
  }

  private Counters firstWith(String device) {
    return counters.stream()
        .filter(each -> each.io.containsKey(device))
        .findFirst()
        .orElse(counters.getLast());
  }

  /**
   * Returns the limit whose counter grew the most relative to its rate, or null if none grew.
   *
   * @param seconds the counter must have grown by more than this time at the limit's rate
   */
  private static @Nullable Limit grown(List<Limit> before, List<Limit> after, double seconds) {
    Limit most = null;
    double highest = 0;
    for (Limit limit : after) {
      for (Limit earlier : before) {
        double growth = limit.count() - earlier.count();
        double relative = growth / Math.max(1, limit.perSecond());
        if (earlier.detail().equals(limit.detail())
            && growth > limit.perSecond() * seconds
            && relative > highest) {
          most = limit;
          highest = relative;
        }
      }
    }
    return most;
  }

  private void count(long now) {
    counters.removeIf(old -> now - old.nanos > WINDOW_NANOS);
    if (counters.isEmpty() || now - counters.getLast().nanos >= COUNTERS_NANOS) {
      counters.add(readCounters(now));
    }
  }

  private Counters readCounters(long now) {
    Map<String, List<Limit>> io = new HashMap<>();
    Map<String, DeviceStat> disks = new HashMap<>();
    Map<String, StorageStack> stacks = new HashMap<>();
    for (Volume volume : volumes.values()) {
      StorageStack stack =
          stacks.computeIfAbsent(volume.device, device -> new StackReader(sys).read(null, device));
      stack
          .layers()
          .forEach(
              each -> io.computeIfAbsent(each.device(), _ -> cgroups.writeLimits(each.number())));
      stack.disks().forEach(each -> disks.computeIfAbsent(each.device(), this::stat));
    }
    return new Counters(
        now,
        cgroups.cpuLimits(),
        cgroups.memoryLimits(),
        io,
        disks,
        stacks,
        new MemoryReader(cgroups).swappedBytes(),
        cgroups.freezer());
  }

  private @Nullable DeviceStat stat(String device) {
    return DeviceStat.read(sys.resolve("class/block").resolve(device).resolve("stat"));
  }

  private Volume volume(Path directory) {
    List<Mount> theirs = ProcFs.mountsOf(process);
    Mount mount = Mount.of(directory, theirs);
    Disks disks = new Disks(process.resolveSibling(""), sys);
    String device = mount == null ? null : disks.device(mount);
    return new Volume(
        ProcFs.mountsOf(process.resolveSibling("self")).stream()
            .filter(ours -> mount != null && ours.deviceNumber().equals(mount.deviceNumber()))
            // In a container, single files of the volume may be mounted elsewhere.
            .filter(
                ours -> ours.root().getNameCount() == 0 || directory.startsWith(ours.mountPoint()))
            .map(ours -> WaitDetail.at(ours.mountPoint().toString()))
            .findFirst()
            .orElse(null),
        Objects.requireNonNullElse(device, ""));
  }
}
