package io.etcdprobe.lab.bench.parts;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An event in the tracefs output that shows a thread becoming runnable, for example:
 *
 * <pre>
 * java-31  [001] d..2.  4094.805711: sched_waking: comm=etcd pid=77 prio=120 target_cpu=000
 * </pre>
 *
 * @param micros the time on the trace clock, in microseconds
 */
public record WakingLine(long micros, int thread) {

  private static final Pattern LINE_PATTERN =
      Pattern.compile(
          "^.*-\\d{1,9}\\s+\\[\\d{1,5}\\]\\s+\\S+\\s+(\\d{1,12})\\.(\\d{6}): sched_waking:"
              + " comm=.* pid=(\\d{1,9}) prio=-?\\d+ target_cpu=\\d+$");

  /** Parses a line. Returns null for comments, other events and lines in any other format. */
  public static @Nullable WakingLine parse(String line) {
    Matcher matcher = LINE_PATTERN.matcher(line);
    return matcher.matches()
        ? new WakingLine(
            Long.parseLong(matcher.group(1)) * 1_000_000 + Long.parseLong(matcher.group(2)),
            Integer.parseInt(matcher.group(3)))
        : null;
  }
}
