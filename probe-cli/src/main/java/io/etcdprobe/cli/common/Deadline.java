package io.etcdprobe.cli.common;

import io.etcdprobe.export.monitor.CheckResult;
import io.etcdprobe.export.monitor.MonitorLine;
import io.etcdprobe.fsync.host.facts.ProcFs;
import java.util.function.Supplier;

/**
 * Enforces the time limit of node-problem-detector, which kills a check after 5s and discards the
 * result.
 *
 * <p>This class asks the command to stop before that limit. If the command does not stop, the
 * process prints the partial result and exits. The deadline applies only to {@code --format=npd}.
 * It does not apply if the command runs inside another program's process.
 */
public final class Deadline implements AutoCloseable {

  /** The time at which the command is asked to stop, in milliseconds since process start. */
  private static final long STOP = 3900;

  /**
   * The time at which the process exits, in milliseconds since process start. node-problem-detector
   * kills a check after 5s. This limit is lower because exiting can be slow on a busy node.
   */
  private static final long LIMIT = 4600;

  /**
   * The longest plausible JVM startup time, in milliseconds. If the measured startup time is
   * longer, /proc/self/stat and /proc/uptime must be counting from different starting points.
   */
  private static final long MAX_STARTUP_MILLIS = 60_000;

  /**
   * The index of the start time field in {@code /proc/PID/stat}. Index 0 is the first field after
   * the process name.
   */
  private static final int START = 19;

  /** The extra time allowed for printing a result and exiting. */
  private static final long REST_MILLIS = 300;

  private static volatile boolean ownProcess;

  private final OutputAudience outputAudience;
  private final Runnable stop;
  private final Supplier<CheckResult> partialResult;
  private final Thread thread;
  private int status = -1;

  private Deadline(
      OutputAudience outputAudience, Runnable stop, Supplier<CheckResult> partialResult) {
    this.outputAudience = outputAudience;
    this.stop = stop;
    this.partialResult = partialResult;
    thread = Thread.ofPlatform().daemon().name("deadline").unstarted(this::expire);
  }

  /**
   * Allows a deadline to terminate this process. Call this method only if the command has the
   * process to itself.
   */
  public static void mayEndProcess() {
    ownProcess = true;
  }

  /**
   * Starts the deadline timer if the format has a time limit.
   *
   * @param stop asks the command to finish soon with a partial result. It runs on another thread
   *     and must not block
   * @param partialResult supplies the result if the command does not finish. It runs on another
   *     thread and must not block
   */
  public static Deadline start(Format format, Runnable stop, Supplier<CheckResult> partialResult) {
    Deadline deadline = new Deadline(new OutputAudience(format), stop, partialResult);
    if (format == Format.npd && ownProcess) {
      deadline.thread.start();
    }
    return deadline;
  }

  /**
   * Returns the UNKNOWN result for a command that reached its deadline before it had anything to
   * report.
   */
  public static CheckResult nothing(String advice) {
    return CheckResult.unknown("no result in time: " + advice);
  }

  /**
   * Records that the command is about to print its result. If the deadline passes after this call,
   * the process exits with the given status. If the deadline has already passed, this method never
   * returns.
   *
   * @param result the exit status of the command
   */
  public synchronized void answer(int result) {
    status = result;
  }

  private void expire() {
    try {
      long age = ageMillis();
      Thread.sleep(Math.max(0, STOP - age));
      stop.run();
      Thread.sleep(Math.max(0, LIMIT - Math.max(STOP, age)));
      giveUp();
      // The command has a result, so give it time to finish printing.
      Thread.sleep(REST_MILLIS);
      end();
    } catch (InterruptedException inTime) {
      // The command finished before the deadline.
    }
  }

  /**
   * Prints the partial result and exits if the command has no result yet. The method is
   * synchronized so that the command cannot print a second, late result.
   */
  private synchronized void giveUp() {
    if (status < 0) {
      CheckResult result = partialResult.get();
      MonitorLine.brief(result, System.out);
      status = ExitStatus.of(result.status());
      end();
    }
  }

  private synchronized void end() {
    System.out.flush();
    Runtime.getRuntime().halt(outputAudience.status(status));
  }

  /**
   * Returns the time since this process started. This time matters because, on a busy node, JVM
   * startup uses a significant part of the time limit.
   *
   * @return the time in milliseconds, or 0 if the kernel's value is missing or implausible
   */
  private static long ageMillis() {
    try {
      long startNanos = Long.parseLong(ProcFs.SYSTEM.ownStat().get(START)) * ProcFs.TICK_NANOS;
      String uptime = ProcFs.SYSTEM.lines("uptime").getFirst();
      double seconds = Double.parseDouble(uptime.substring(0, uptime.indexOf(' ')));
      long age = (long) (1000 * seconds) - startNanos / 1_000_000;
      return age < 0 || age > MAX_STARTUP_MILLIS ? 0 : age;
    } catch (RuntimeException unknown) {
      return 0;
    }
  }

  /** Cancels the deadline, because the command finished in time. */
  @Override
  public synchronized void close() {
    thread.interrupt();
  }
}
