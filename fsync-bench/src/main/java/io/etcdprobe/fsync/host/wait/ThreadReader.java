package io.etcdprobe.fsync.host.wait;

import io.etcdprobe.fsync.host.facts.ProcFs;
import io.etcdprobe.fsync.host.facts.SmallFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the threads of one process (proc_pid_stat(5), proc_pid_syscall(5),
 * Documentation/scheduler/sched-stats.rst). Not thread-safe.
 */
final class ThreadReader {
  /** Indexes of fields in a stat file, counted from the first field after the name. */
  private static final int MAJOR_FAULTS = 9;

  private static final int START = 19;

  private static final String MMAP = "amd64".equals(System.getProperty("os.arch")) ? "9" : "222";

  /** The numbers of write, pwrite, writev, fsync, fdatasync, ftruncate and fallocate. */
  private static final Set<String> WRITE_CALLS =
      switch (System.getProperty("os.arch", "")) {
        case "amd64" -> Set.of("1", "18", "20", "74", "75", "77", "285");
        case "aarch64" -> Set.of("64", "68", "66", "82", "83", "46", "47");
        default -> Set.of();
      };

  /**
   * What a thread does now, and what it did since the previous read.
   *
   * @param state the state letter, such as D for an uninterruptible wait
   * @param descriptor the file descriptor that it writes or syncs; -1 if it does not
   * @param mapped the file descriptor that it is blocked on in mmap(2), which bbolt uses to read
   *     the whole database; -1 if there is none
   * @param inFault whether it is blocked outside a system call, as in a page fault
   * @param ran whether it used any CPU time; true if unknown
   * @param delayNanos how long it was runnable but not running
   * @param faulted whether it had to read a page from a disk
   */
  record Activity(
      Path directory,
      char state,
      int descriptor,
      int mapped,
      boolean inFault,
      boolean ran,
      long delayNanos,
      boolean faulted) {

    /** Returns the kernel function in which the thread sleeps, or an empty string. */
    String channel() {
      return text(directory.resolve("wchan"));
    }
  }

  private record Counters(char state, long runNanos, long delayNanos, long faults, String call) {}

  private final Path process;
  private final String started;
  private Map<String, Counters> before = Map.of();

  ThreadReader(Path process) {
    this.process = process;
    this.started = started();
  }

  private String started() {
    List<String> stat = ProcFs.statFields(text(process.resolve("stat")));
    return stat.size() > START ? stat.get(START) : "";
  }

  /**
   * Reads all threads. Returns none if the process has exited, even if its ID has been reused.
   *
   * @param elapsedNanos the time since the previous read
   */
  List<Activity> read(long elapsedNanos) {
    String[] ids = process.resolve("task").toFile().list();
    Map<String, Counters> now = new HashMap<>();
    List<Activity> threads = new ArrayList<>();
    for (String id : ids == null ? new String[0] : ids) {
      Path directory = process.resolve("task").resolve(id);
      Counters counters = counters(directory, before.get(id));
      if (counters != null) {
        now.put(id, counters);
        threads.add(activity(directory, before.get(id), counters, elapsedNanos));
      }
    }
    before = now;
    return !started.isEmpty() && started.equals(started()) ? threads : List.of();
  }

  private static @Nullable Counters counters(Path thread, @Nullable Counters earlier) {
    List<String> times = ProcFs.fields(text(thread.resolve("schedstat")));
    List<String> stat = ProcFs.statFields(text(thread.resolve("stat")));
    if (stat.size() <= MAJOR_FAULTS) {
      return null;
    }
    char state = stat.getFirst().charAt(0);
    long run = number(times, 0);
    // A thread that has not run is still in the same call.
    boolean same = earlier != null && run > 0 && earlier.runNanos == run && earlier.state == state;
    String call =
        earlier != null && same
            ? earlier.call
            : state == 'S' || state == 'D' ? text(thread.resolve("syscall")) : "";
    return new Counters(state, run, number(times, 1), number(stat, MAJOR_FAULTS), call);
  }

  private static Activity activity(
      Path thread, @Nullable Counters earlier, Counters now, long elapsedNanos) {
    boolean ran = earlier == null || now.runNanos <= 0 || earlier.runNanos != now.runNanos;
    Counters then = earlier == null ? now : earlier;
    // The kernel adds a wait to the run delay only when the wait ends.
    boolean stillWaiting = !ran && then.state == 'R' && now.state == 'R';
    List<String> call = ProcFs.fields(now.call);
    return new Activity(
        thread,
        now.state,
        call.size() > 1 && WRITE_CALLS.contains(call.getFirst()) ? descriptor(call.get(1)) : -1,
        now.state == 'D' && call.size() > 5 && call.getFirst().equals(MMAP)
            ? descriptor(call.get(5))
            : -1,
        now.state == 'D' && now.call.startsWith("-1 "),
        ran,
        stillWaiting ? elapsedNanos : now.delayNanos - then.delayNanos,
        now.faults > then.faults);
  }

  /** Returns the path of an open file as the process sees it, or an empty string. */
  String file(int descriptor) {
    try {
      return Files.readSymbolicLink(process.resolve("fd/" + descriptor)).toString();
    } catch (IOException closedOrForbidden) {
      return "";
    }
  }

  private static int descriptor(String hexadecimal) {
    try {
      return Integer.decode(hexadecimal);
    } catch (NumberFormatException malformed) {
      return -1;
    }
  }

  private static long number(List<String> fields, int index) {
    try {
      return index < fields.size() ? Long.parseLong(fields.get(index)) : 0;
    } catch (NumberFormatException malformed) {
      return 0;
    }
  }

  private static String text(Path file) {
    // Reading a whole file in /proc allocates 8 KB, which would cause frequent garbage collections.
    return Objects.requireNonNullElse(SmallFile.head(file, 512), "").strip();
  }
}
