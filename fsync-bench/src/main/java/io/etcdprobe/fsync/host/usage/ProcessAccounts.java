package io.etcdprobe.fsync.host.usage;

import io.etcdprobe.core.attribution.host.Account;
import io.etcdprobe.core.attribution.host.Amounts;
import io.etcdprobe.core.attribution.host.Place;
import io.etcdprobe.core.attribution.host.Usage;
import io.etcdprobe.fsync.host.facts.ProcFs;
import io.etcdprobe.fsync.host.noise.OpenFiles;
import io.etcdprobe.fsync.host.noise.OpenFiles.Access;
import io.etcdprobe.fsync.host.noise.OpenFiles.OpenFile;
import io.etcdprobe.fsync.host.usage.RuntimeReader.RuntimeProcess;
import io.etcdprobe.fsync.posix.Posix;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the resource usage of this machine's processes (proc_pid_stat(5), proc_pid_io(5)). When a
 * child process exits, the kernel adds its usage to the parent. This class subtracts the part that
 * it has already counted, so that nothing counts twice.
 *
 * <p>A scan uses limited memory and time, so it may skip some processes. See {@link #skipped}.
 */
final class ProcessAccounts {

  /** The PF_KTHREAD bit of the flags field in /proc/PID/stat. */
  private static final long KERNEL_THREAD = 0x0020_0000;

  /** Indexes of fields in /proc/PID/stat, counted from the first field after the process name. */
  private static final int PARENT = 1;

  private static final int FLAGS = 6;
  private static final int USER_TIME = 11;
  private static final int START = 19;
  private static final int RESIDENT = 21;

  /**
   * A process's open files are examined only if it reads or writes at least this many bytes per
   * second.
   */
  private static final double MIN_BYTES_PER_SECOND = 50e3;

  /**
   * Number of attempts to find a process's open files. One attempt may miss them, because a process
   * may keep each file open only briefly.
   */
  private static final int OPEN_FILE_ATTEMPTS = 4;

  /**
   * Maximum number of steps from child to parent when searching for an ancestor that is still
   * running.
   */
  private static final int MAX_GENERATIONS = 20;

  /**
   * Maximum number of processes per scan. Processes are read in PID order, and each needs about 400
   * bytes of memory.
   */
  static final int MAX_PROCESSES = 10_000;

  /**
   * Maximum number of processes whose files and cgroup are read. The processes with the most I/O
   * come first.
   */
  private static final int MAX_EXAMINED = 500;

  /** Maximum total length of the stored cgroup paths of all processes, in characters. */
  private static final int MAX_GROUP_CHARS = 1 << 20;

  /** Stands for a containerd-shim process whose pod is unknown. Its usage is not reported. */
  private static final Account NOBODY = new Account("", "");

  private static final class Seen {
    private final int pid;
    private final long start;
    private boolean isNew = true;
    private String name = "";
    private long parent;
    private boolean ofKernel;
    private boolean refusesIo;
    private Amounts total = Amounts.NONE;

    /** The process's usage since the last scan. */
    private Amounts grown = Amounts.NONE;

    /**
     * An upper limit for the bytes that the process has written to disks, estimated from its write
     * calls. {@link #grownByCalls} is the increase since the last scan.
     */
    private long byCalls;

    private long grownByCalls;
    private String group = "";

    /** For a containerd-shim process, the cgroup of its pod. Empty if unknown. */
    private String pod = "";

    /**
     * The files that were open for writing at the last scan. Null if that scan did not check them.
     */
    private @Nullable Map<Integer, OpenFile> written;

    private @Nullable Map<Integer, OpenFile> read;

    private Seen(int pid, long start) {
      this.pid = pid;
      this.start = start;
    }
  }

  private final Path proc;
  private final long pageBytes;
  private final KernelFile file = new KernelFile();
  private final long[] stat = new long[RESIDENT + 1];
  private Map<Integer, Seen> living = new HashMap<>();
  private long readAt;
  private boolean hasRead;
  private boolean onlyDisk;
  private int readable;
  private int refused;
  private boolean seesOthers;
  private boolean truncated;
  private boolean skipped;
  private int examined;
  private int groupChars;

  ProcessAccounts(Path proc) {
    this(proc, Posix.pageBytes());
  }

  ProcessAccounts(Path proc, long pageBytes) {
    this.pageBytes = pageBytes;
    this.proc = proc;
  }

  /**
   * Returns whether we can see the processes of other users and the processes outside this
   * container.
   */
  boolean seesOthers() {
    return seesOthers;
  }

  /** Returns whether the I/O counters of most processes are readable. */
  boolean seesIo() {
    return readable > refused;
  }

  /**
   * Returns whether the last scan reached one of its size limits and skipped some processes or open
   * files.
   */
  boolean skipped() {
    return skipped;
  }

  /**
   * Scans all processes.
   *
   * @param open the reader that finds open files on etcd's disks. It is null if those disks are
   *     unknown
   * @param only whether etcd's disks are the only disks of the machine
   * @return the usage since the last scan. The first scan returns the usage since each process
   *     started
   */
  List<Usage> read(long nanoTime, @Nullable OpenFiles open, boolean only) {
    if (open != null) {
      open.refresh();
    }
    onlyDisk = only;
    readable = 0;
    refused = 0;
    // PID 2 is kthreadd, the parent of all kernel threads. It is hidden whenever other users'
    // processes are hidden.
    seesOthers = file.read(proc.resolve("2"), "stat") && file.text().contains("(kthreadd)");
    long booted = nanoTime - uptimeNanos();
    Map<Integer, Seen> now = list(booted);
    forgetChildren(living, now);
    findPods(now);
    skipped = truncated;
    examined = 0;
    groupChars = 0;
    List<Seen> active = new ArrayList<>();
    for (Seen process : now.values()) {
      groupChars += process.group.length();
      if (process.grown.equals(Amounts.NONE)) {
        process.written = null;
        process.read = null;
      } else {
        active.add(process);
      }
    }
    active.sort(
        Comparator.comparingLong((Seen each) -> each.grown.writtenBytes() + each.grown.readBytes())
            .thenComparingLong(each -> each.grown.processorNanos())
            .reversed());
    List<Usage> users = new ArrayList<>();
    for (Seen process : active) {
      long start = booted + process.start * ProcFs.TICK_NANOS;
      long from = hasRead ? Math.max(readAt, Math.min(start, nanoTime)) : start;
      Usage user = user(process, from, nanoTime, open);
      if (!user.account().equals(NOBODY)) {
        users.add(user);
      }
    }
    skipped |= open != null && open.skipped();
    living = now;
    readAt = nanoTime;
    hasRead = true;
    return users;
  }

  /**
   * Reads the counters of all processes, up to {@link #MAX_PROCESSES}.
   *
   * @param booted the machine's boot time on the monotonic clock, in nanoseconds
   */
  private Map<Integer, Seen> list(long booted) {
    boolean wasTruncated = truncated;
    truncated = false;
    Map<Integer, Seen> now = new HashMap<>(2 * living.size());
    try (DirectoryStream<Path> directories = Files.newDirectoryStream(proc)) {
      for (Path directory : directories) {
        String name = String.valueOf(directory.getFileName());
        if (name.charAt(0) > '9' || name.charAt(0) < '0') {
          continue;
        }
        if (now.size() >= MAX_PROCESSES) {
          truncated = true;
          break;
        }
        Seen process = process(Integer.parseInt(name), directory);
        if (process != null) {
          Amounts total = total(directory, process);
          // If the previous scan skipped this process, its counters may include old usage. Do not
          // count that usage as recent.
          boolean wasLeftOut =
              process.isNew && wasTruncated && booted + process.start * ProcFs.TICK_NANOS < readAt;
          process.grown = wasLeftOut ? Amounts.NONE : total.since(process.total);
          process.total = total;
          now.put(process.pid, process);
        }
      }
    } catch (IOException | DirectoryIteratorException unreadable) {
      truncated = !now.isEmpty();
    }
    return now;
  }

  /**
   * Returns the machine's uptime from /proc/uptime, or 0 if the file is unreadable. The resolution
   * is 10ms.
   */
  private long uptimeNanos() {
    String text = file.read(proc, "uptime") ? file.text() : "";
    try {
      return Math.round(Double.parseDouble(text.substring(0, text.indexOf(' '))) * 1e9);
    } catch (NumberFormatException | IndexOutOfBoundsException malformed) {
      return 0;
    }
  }

  /**
   * Returns the entry of a process, creating the entry if the process is new. Returns null if the
   * process has exited.
   */
  private @Nullable Seen process(int pid, Path processDir) {
    if (!file.read(processDir, "stat")) {
      return null;
    }
    // The name may contain any character, including parentheses and newlines.
    int from = file.first('(');
    int to = file.last(')');
    if (from < 0 || to < from) {
      return null;
    }
    file.numbers(to + 1, stat);
    Seen known = living.get(pid);
    Seen process = known != null && known.start == stat[START] ? known : new Seen(pid, stat[START]);
    process.isNew = !process.equals(known);
    process.name = file.text(from + 1, to);
    process.parent = stat[PARENT];
    process.ofKernel = (stat[FLAGS] & KERNEL_THREAD) != 0;
    return process;
  }

  private Amounts total(Path processDir, Seen process) {
    long cpuNanos = 0;
    for (int i = 0; i < 4; i++) {
      // The first two fields are the user and kernel time of the process. The other two are the
      // same times for its exited children.
      cpuNanos += Math.max(0, stat[USER_TIME + i]) * ProcFs.TICK_NANOS;
    }
    long resident = Math.max(0, stat[RESIDENT]) * pageBytes;
    // Skip kernel threads, because they write on behalf of other processes.
    boolean io = !process.ofKernel && !process.refusesIo && file.read(processDir, "io");
    process.refusesIo = !io;
    readable += io ? 1 : 0;
    refused += io || process.ofKernel ? 0 : 1;
    if (io) {
      countCalls(process);
    }
    return new Amounts(
        io ? Math.max(0, file.after("write_bytes:")) : 0,
        io ? Math.max(0, file.after("read_bytes:")) : 0,
        cpuNanos,
        resident);
  }

  /**
   * Estimates an upper limit for the bytes that the process has written to disks. Uses the number
   * and total size of its write calls from /proc/PID/io. Adds two pages per call, because the first
   * and last page of a write may be only partly used but are written in full.
   */
  private void countCalls(Seen process) {
    long bytes = file.after("wchar:");
    long calls = file.after("syscw:");
    if (bytes < 0 || calls < 0) {
      process.grownByCalls = Long.MAX_VALUE;
      return;
    }
    long total = bytes + 2 * pageBytes * calls;
    process.grownByCalls = Math.max(0, total - process.byCalls);
    process.byCalls = total;
  }

  /**
   * Finds the pod's cgroup for each containerd-shim process. The shim's child processes run in
   * containers, and the pod's cgroup is the parent of a container's cgroup.
   */
  private void findPods(Map<Integer, Seen> now) {
    for (Seen child : now.values()) {
      Seen shim = now.get((int) child.parent);
      if (shim != null && shim.pod.isEmpty() && shim.name.equals(RuntimeReader.SHIM)) {
        String group = group(proc.resolve(Integer.toString(child.pid)));
        Place place = Place.of(group);
        if (place.container() != null && group.length() <= GroupAccounts.MAX_PATH_LENGTH) {
          String parent = group.substring(0, Math.max(0, group.lastIndexOf('/')));
          // A container outside Kubernetes has no pod. So use the container's own cgroup for its
          // containerd-shim process.
          shim.pod = place.pod() == null ? group : parent;
        }
      }
    }
  }

  /** Returns the container runtime processes that wrote data between the last two scans. */
  List<RuntimeProcess> writingDaemons() {
    return living.values().stream()
        .filter(each -> RuntimeReader.DAEMONS.contains(each.name) && each.grown.writtenBytes() > 0)
        .map(each -> new RuntimeProcess(each.pid, new Account(each.name, each.group)))
        .toList();
  }

  /**
   * Returns the container runtime processes that can unmount containers, each with its pod. The
   * data comes from the last scan.
   */
  List<RuntimeProcess> unmounters() {
    return living.values().stream()
        .filter(each -> RuntimeReader.UNMOUNTERS.contains(each.name))
        .map(each -> new RuntimeProcess(each.pid, new Account(each.name, each.pod)))
        .toList();
  }

  /**
   * Prevents the usage of an exited process from counting twice. When a child exits, the kernel
   * adds its usage to the parent. Earlier scans have already counted part of that usage, so this
   * method subtracts that part from the parent.
   */
  private static void forgetChildren(Map<Integer, Seen> before, Map<Integer, Seen> now) {
    before.forEach((pid, process) -> {
      Seen same = now.get(pid);
      if (same == null || same.start != process.start) {
        Seen heir = now.get(heir(process, before, now));
        if (heir != null) {
          heir.grown = less(heir.grown, process.total);
          heir.grownByCalls = Math.max(0, heir.grownByCalls - process.byCalls);
        }
      }
    });
  }

  /**
   * Returns the PID of the nearest ancestor that is still running. The kernel adds the usage of the
   * exited process to that ancestor.
   */
  private static int heir(Seen ended, Map<Integer, Seen> before, Map<Integer, Seen> now) {
    Seen ancestor = ended;
    for (int i = 0; i < MAX_GENERATIONS; i++) {
      int parent = (int) ancestor.parent;
      Seen next = before.get(parent);
      if (now.containsKey(parent) || next == null) {
        return parent;
      }
      ancestor = next;
    }
    return 1;
  }

  private static Amounts less(Amounts amounts, Amounts seen) {
    Amounts rest = amounts.since(seen);
    return new Amounts(
        rest.writtenBytes(), rest.readBytes(), rest.processorNanos(), amounts.memoryBytes());
  }

  private Usage user(Seen process, long from, long nanoTime, @Nullable OpenFiles open) {
    Amounts grown = process.grown;
    double seconds = Math.max(0.1, (nanoTime - from) / 1e9);
    boolean large = isLarge(grown, seconds);
    boolean examine = large && ++examined <= MAX_EXAMINED;
    skipped |= large && !examine;
    // Ignore the I/O of init (systemd). Its counters include the I/O of exited services, and that
    // I/O is already counted for the cgroups of those services.
    boolean init = process.pid == 1 || process.name.equals("systemd");
    long written = init ? 0 : grown.writtenBytes();
    long read = init ? 0 : grown.readBytes();
    boolean unlocated = false;
    // On the first scan, we cannot know which disk the earlier I/O went to, so we keep all of it.
    // It serves as the baseline for later scans.
    if (hasRead) {
      OpenFiles asked = examine && written / seconds >= MIN_BYTES_PER_SECOND ? open : null;
      written = written(process, written, asked);
      unlocated = asked != null && (process.written == null || process.written.isEmpty());
      Map<Integer, OpenFile> files =
          !examine || read / seconds < MIN_BYTES_PER_SECOND || open == null
              ? null
              : open.of(process.pid, Access.READ);
      read = here(read, files, before(process, process.read));
      process.read = files;
    }
    if (examine) {
      // Read the cgroup again, because a process is moved to its cgroup after it starts.
      updateGroup(process);
    }
    boolean shim = process.name.equals(RuntimeReader.SHIM);
    return new Usage(
        // A containerd shim does no work itself, but the kernel adds the usage of its exited
        // containers to its counters. So report the pod instead of the shim.
        shim ? new Account("", process.pod) : new Account(process.name, process.group),
        shim ? 0 : process.pid,
        from,
        new Amounts(written, read, grown.processorNanos(), grown.memoryBytes()),
        unlocated && !init ? grown.writtenBytes() - written : 0,
        Math.max(0, written - process.grownByCalls));
  }

  private void updateGroup(Seen process) {
    String group = group(proc.resolve(Integer.toString(process.pid)));
    if (group.isEmpty() || group.equals(process.group)) {
      return;
    }
    if (group.length() > GroupAccounts.MAX_PATH_LENGTH || groupChars > MAX_GROUP_CHARS) {
      skipped = true;
      return;
    }
    groupChars += group.length();
    process.group = group;
  }

  /**
   * Returns how many of the written bytes certainly went to the disks that hold etcd's data.
   *
   * @param open the reader for the process's open files. If it is null, open files are not checked
   *     and the result is 0
   */
  private long written(Seen process, long bytes, @Nullable OpenFiles open) {
    Map<Integer, OpenFile> before = before(process, process.written);
    // Forget the file positions from the last scan. If they were kept, a later scan would use them
    // as its starting point and count old writes as recent.
    process.written = null;
    if (open == null) {
      return 0;
    }
    Map<Integer, OpenFile> files = open.of(process.pid, Access.WRITE);
    boolean certain = (files == null || files.isEmpty()) && open.reachesNoOther(process.pid);
    for (int i = 1; i < OPEN_FILE_ATTEMPTS && files != null && files.isEmpty() && !certain; i++) {
      files = open.of(process.pid, Access.WRITE);
    }
    process.written = files;
    if (certain) {
      return bytes;
    }
    return files == null ? 0 : OpenFiles.here(bytes, files, before);
  }

  /**
   * Returns how many of the bytes belong to etcd's disks. A scan misses files that are open only
   * briefly, so it may find no open files. In that case, all bytes count if etcd's disks are the
   * only disks of the machine.
   */
  private long here(
      long bytes, @Nullable Map<Integer, OpenFile> files, @Nullable Map<Integer, OpenFile> before) {
    if (files == null) {
      return 0;
    }
    return files.isEmpty() && onlyDisk ? bytes : OpenFiles.here(bytes, files, before);
  }

  /**
   * Returns the files that a process had open at the last scan. Returns an empty map if the process
   * started after that scan, and null if the files are unknown.
   */
  private static @Nullable Map<Integer, OpenFile> before(
      Seen process, @Nullable Map<Integer, OpenFile> files) {
    return files == null && process.isNew ? Map.of() : files;
  }

  private static boolean isLarge(Amounts grown, double seconds) {
    return (grown.writtenBytes() + grown.readBytes()) / seconds >= MIN_BYTES_PER_SECOND
        || grown.processorNanos() / seconds >= 10e6
        || grown.memoryBytes() / seconds >= 200e3;
  }

  /**
   * Returns the cgroup path of a process. Prefers a path that names a systemd unit, container or
   * pod. Otherwise returns the cgroup v2 path, or an empty string if there is none.
   */
  private String group(Path processDir) {
    String unified = "";
    if (file.read(processDir, "cgroup")) {
      for (String line : file.text().split("\n", -1)) {
        String[] parts = line.split(":", 3);
        if (parts.length == 3) {
          if (!Place.of(parts[2]).equals(Place.UNKNOWN)) {
            return parts[2];
          }
          unified = parts[0].equals("0") ? parts[2] : unified;
        }
      }
    }
    return unified;
  }
}
