package io.etcdprobe.lab.bench.parts;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A context switch in the tracefs output, for example:
 *
 * <pre>
 * java-31  [001] d..2.  4094.805711: sched_switch: prev_comm=java prev_pid=31 prev_prio=120
 *     prev_state=S ==&gt; next_comm=swapper/1 next_pid=0 next_prio=120
 * </pre>
 *
 * @param micros the time on the trace clock, in microseconds
 * @param previous the ID of the thread that left the CPU, or 0 if the CPU was idle
 * @param ready whether the previous thread was still runnable, which means it was preempted
 * @param next the ID of the thread that now runs, or 0 if the CPU is idle
 */
public record SwitchLine(long micros, int previous, boolean ready, int next) {

  // A thread name can contain any text, so the pattern relies on the fixed text around it.
  private static final Pattern LINE_PATTERN =
      Pattern.compile(
          "^.*-\\d{1,9}\\s+\\[\\d{1,5}\\]\\s+\\S+\\s+(\\d{1,12})\\.(\\d{6}): sched_switch:"
              + " prev_comm=.* prev_pid=(\\d{1,9}) prev_prio=-?\\d+ prev_state=(R?)\\S*"
              + " ==> next_comm=.* next_pid=(\\d{1,9}) next_prio=-?\\d+$");

  /** Parses a line. Returns null for comments, other events and lines in any other format. */
  public static @Nullable SwitchLine parse(String line) {
    Matcher matcher = LINE_PATTERN.matcher(line);
    return matcher.matches()
        ? new SwitchLine(
            Long.parseLong(matcher.group(1)) * 1_000_000 + Long.parseLong(matcher.group(2)),
            Integer.parseInt(matcher.group(3)),
            !matcher.group(4).isEmpty(),
            Integer.parseInt(matcher.group(5)))
        : null;
  }
}
