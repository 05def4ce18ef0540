package io.etcdprobe.lab.bench.parts;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The entry or exit of one system call in the tracefs output, for example:
 *
 * <pre>
 * etcd-9787    [001] .....  4094.805711: sys_fdatasync(fd: 6)
 * etcd-9787    [001] .....  4094.806286: sys_fdatasync -&gt; 0x0
 * </pre>
 *
 * @param thread the ID of the calling thread
 * @param micros the time on the trace clock, in microseconds
 * @param call the name of the system call, without the {@code sys_} prefix
 * @param entry true for an entry, false for an exit
 * @param descriptor the file descriptor argument of an entry, or -1 if there is none
 * @param count the byte count argument of a write or pwrite64 entry, or -1 for other lines
 * @param result the return value for an exit, or 0 for an entry
 */
public record TraceLine(
    int thread, long micros, String call, boolean entry, long descriptor, long count, long result) {

  // A thread name can contain anything, including spaces, dashes and brackets. So the name could
  // look like "-PID [CPU] flags seconds.micros: sys_". The greedy ".*" selects the last such text
  // in the line. That one is never part of the thread name, because only the call's arguments
  // follow it.
  private static final Pattern LINE_PATTERN =
      Pattern.compile(
          "^.*-(\\d{1,9})\\s+\\[\\d{1,5}\\]\\s+\\S+\\s+(\\d{1,12})\\.(\\d{6}):"
              + " sys_([a-z0-9_]+)(?:\\((.*)\\)| -> (-?(?:0x)?[0-9a-f]+))$");
  private static final Pattern ENTRIES =
      Pattern.compile("^# entries-in-buffer/entries-written: (\\d+)/(\\d+) ");
  private static final Pattern DESCRIPTOR =
      Pattern.compile("(?:^|, )fd: (0x)?([0-9a-f]{1,15})(?:,|$)");
  private static final Pattern COUNT =
      Pattern.compile("(?:^|, )count: (0x)?([0-9a-f]{1,15})(?:,|$)");

  /** Parses a line. Returns null for comments, other events and lines in any other format. */
  public static @Nullable TraceLine parse(String line) {
    if (line.startsWith("#")) {
      return null;
    }
    Matcher matcher = LINE_PATTERN.matcher(line);
    if (!matcher.matches()) {
      return null;
    }
    String arguments = matcher.group(5);
    try {
      return new TraceLine(
          Integer.parseInt(matcher.group(1)),
          Long.parseLong(matcher.group(2)) * 1_000_000 + Long.parseLong(matcher.group(3)),
          matcher.group(4),
          arguments != null,
          arguments == null ? -1 : argument(DESCRIPTOR, arguments),
          arguments == null ? -1 : argument(COUNT, arguments),
          arguments != null ? 0 : result(matcher.group(6)));
    } catch (NumberFormatException malformed) {
      return null;
    }
  }

  private static long argument(Pattern name, String arguments) {
    Matcher found = name.matcher(arguments);
    return found.find() ? Long.parseLong(found.group(2), found.group(1) == null ? 10 : 16) : -1;
  }

  private static long result(String text) {
    return text.startsWith("0x")
        ? Long.parseUnsignedLong(text.substring(2), 16)
        : Long.parseLong(text);
  }

  /** Returns whether the line reports that events were lost because the buffer was full. */
  public static boolean reportsLoss(String line) {
    if (line.startsWith("CPU:")) {
      return line.contains("[LOST ");
    }
    Matcher entries = ENTRIES.matcher(line);
    return entries.find() && !entries.group(1).equals(entries.group(2));
  }
}
