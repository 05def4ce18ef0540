package io.etcdprobe.fsync.host.facts;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.StringTokenizer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the files in /proc that several features need (proc(5)). A missing or malformed file gives
 * null or an empty list.
 *
 * @param root the mount point of the proc file system
 */
public record ProcFs(Path root) {

  public static final ProcFs SYSTEM = new ProcFs(Path.of("/proc"));

  /** The length of a clock tick (USER_HZ). It is the same on every architecture of the JDK. */
  public static final long TICK_NANOS = 10_000_000;

  public @Nullable CpuTimes cpu() {
    return cpuSnapshot().get();
  }

  /** Reads the CPU times now, but parses them only if they are needed. */
  public Supplier<@Nullable CpuTimes> cpuSnapshot() {
    String text = SmallFile.text(root.resolve("stat"));
    return () -> text == null ? null : CpuTimes.parse(text);
  }

  /** Returns how long tasks have waited for {@code cpu}, {@code io} or {@code memory}. */
  public @Nullable PressureTotals pressure(String resource) {
    String text = SmallFile.text(root.resolve("pressure").resolve(resource));
    return text == null ? null : PressureTotals.parse(text);
  }

  public List<Mount> ownMounts() {
    return mountsOf(root.resolve("self"));
  }

  /** Returns the mounts that a process sees, given its directory in /proc. */
  public static List<Mount> mountsOf(Path process) {
    String text = SmallFile.text(process.resolve("mountinfo"));
    return text == null ? List.of() : Mount.all(text);
  }

  /** Returns the {@link #statFields} of this process. */
  public List<String> ownStat() {
    String text = SmallFile.text(root.resolve("self/stat"));
    return text == null ? List.of() : statFields(text);
  }

  /** Returns the fields of /proc/PID/stat after the name, which may contain any character. */
  public static List<String> statFields(String stat) {
    return fields(stat.substring(stat.lastIndexOf(')') + 1));
  }

  public List<String> lines(String file) {
    String text = SmallFile.text(root.resolve(file));
    return text == null ? List.of() : text.lines().toList();
  }

  /** Splits a line at whitespace. Avoids regular expressions because it runs every second. */
  public static List<String> fields(String line) {
    StringTokenizer tokens = new StringTokenizer(line);
    List<String> fields = new ArrayList<>(tokens.countTokens());
    while (tokens.hasMoreTokens()) {
      fields.add(tokens.nextToken());
    }
    return fields;
  }
}
