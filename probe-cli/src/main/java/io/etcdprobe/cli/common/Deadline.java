package io.etcdprobe.cli.common;

import io.etcdprobe.export.monitor.CheckResult;
import io.etcdprobe.export.monitor.MonitorLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * The time that node-problem-detector gives. After 5 s it kills a check, and the condition then
 * contains nothing of what the check knew. So the command is asked to stop before, and if it does
 * not, the process ends with what is known. Other formats have no deadline, and nor has a command
 * that runs within another program's process.
 */
public final class Deadline implements AutoCloseable {

  /** When the command is asked to stop, in milliseconds from the start of the process. */
  private static final long STOP = 3900;

  /** When the process ends. The rest is for its end on a busy node. */
  private static final long LIMIT = 4600;

  /** What is longer is no start of a JVM: then the two files do not count from the same time. */
  private static final long LONGEST_START = 60_000;

  /** The unit of times in {@code /proc/PID/stat}. */
  private static final long TICK_MILLIS = 10;

  /** Where the start of a process is in that file, counted from what follows its name. */
  private static final int START = 19;

  /** How long a result may take to be printed, and the command to end after it. */
  private static final long REST_MILLIS = 300;

  private static volatile boolean ownProcess;

  private final OutputAudience outputAudience;
  private final Runnable stop;
  private final Supplier<CheckResult> lastWord;
  private final Thread thread;
  private int status = -1;

  private Deadline(OutputAudience outputAudience, Runnable stop, Supplier<CheckResult> lastWord) {
    this.outputAudience = outputAudience;
    this.stop = stop;
    this.lastWord = lastWord;
    thread = Thread.ofPlatform().daemon().name("deadline").unstarted(this::expire);
  }

  /** Records that the process exists for the command alone, so that a deadline may end it. */
  public static void mayEndProcess() {
    ownProcess = true;
  }

  /**
   * Lets the time run, if the format has one.
   *
   * @param stop asks the command to end soon with what it knows; called on another thread, must not
   *     block
   * @param lastWord what is known if it does not end; the same holds for it
   */
  public static Deadline start(Format format, Runnable stop, Supplier<CheckResult> lastWord) {
    Deadline deadline = new Deadline(new OutputAudience(format), stop, lastWord);
    if (format == Format.npd && ownProcess) {
      deadline.thread.start();
    }
    return deadline;
  }

  /** What is known if nothing is. */
  public static CheckResult nothing(String advice) {
    return CheckResult.unknown("no result in time: " + advice);
  }

  /**
   * Records that the result is about to be printed. If the time is up while the rest of the command
   * ends, the process ends with this status. Does not return if the time is up already.
   *
   * @param result exit status of the command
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
      // The result is being printed.
      Thread.sleep(REST_MILLIS);
      end();
    } catch (InterruptedException inTime) {
      // The command has ended.
    }
  }

  /** Ends the process if there is no result. Whoever has one after this waits for the monitor. */
  private synchronized void giveUp() {
    if (status < 0) {
      CheckResult result = lastWord.get();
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
   * How long the process has existed. On a busy node the start of a JVM takes a part of the time.
   *
   * @return milliseconds; 0 if the kernel reports no value, or an impossible one
   */
  private static long ageMillis() {
    try {
      String stat = Files.readString(Path.of("/proc/self/stat"));
      String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
      String uptime = Files.readString(Path.of("/proc/uptime"));
      double seconds = Double.parseDouble(uptime.substring(0, uptime.indexOf(' ')));
      long age = (long) (1000 * seconds) - TICK_MILLIS * Long.parseLong(fields[START]);
      return age < 0 || age > LONGEST_START ? 0 : age;
    } catch (IOException | RuntimeException unknown) {
      return 0;
    }
  }

  /** The command has ended in time. */
  @Override
  public synchronized void close() {
    thread.interrupt();
  }
}
