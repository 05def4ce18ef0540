package io.etcdprobe.cli;

import io.etcdprobe.testing.Priority;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Runs the command as a process of its own, as a user's shell does. */
public final class ProbeProcess {

  /** The time between two looks: a tenth of the time waited so far, within these bounds. */
  private static final long SHORTEST_NANOS = 10_000_000;

  private static final long LONGEST_NANOS = 100_000_000;

  private static final long PATIENCE_NANOS = 60_000_000_000L;

  static {
    // A test that fails does not end its sidecar.
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () ->
                    ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly)));
  }

  /** The result of the process. */
  public record Result(int status, String out, String err) {
    /**
     * Standard output with each run of white space replaced by one blank, because line ends depend
     * on the width of the page.
     */
    public String text() {
      return out.replaceAll("\\s+", " ");
    }

    public List<String> errLines() {
      return err.lines().toList();
    }
  }

  private final Process process;
  private final Path out;
  private final Path err;

  private ProbeProcess(Process process, Path out, Path err) {
    this.process = process;
    this.out = out;
    this.err = err;
  }

  /** Runs the command to its end. */
  public static Result run(Path scratch, String... arguments)
      throws IOException, InterruptedException {
    return start(scratch, List.of(), arguments).await();
  }

  /**
   * Runs the command within the test's own process, which saves the start of a JVM. This is for
   * commands that end by themselves and need neither a signal nor an environment.
   */
  public static Result inside(String... arguments) {
    PrintStream out = System.out;
    PrintStream err = System.err;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    int status;
    try (PrintStream toPrinted = new PrintStream(printed, true, StandardCharsets.UTF_8);
        PrintStream toSaid = new PrintStream(said, true, StandardCharsets.UTF_8)) {
      System.setOut(toPrinted);
      System.setErr(toSaid);
      status = Main.run(arguments, toPrinted, toSaid);
    } finally {
      System.setOut(out);
      System.setErr(err);
    }
    return new Result(
        status, printed.toString(StandardCharsets.UTF_8), said.toString(StandardCharsets.UTF_8));
  }

  /**
   * Starts the command.
   *
   * @param scratch directory for its output; must not be the one that is measured
   * @param prefix command that starts it (strace, setpriv), empty for none
   */
  public static ProbeProcess start(Path scratch, List<String> prefix, String... arguments)
      throws IOException {
    List<String> command = new ArrayList<>(prefix);
    command.addAll(StartArchive.java());
    command.addAll(classesLog());
    command.add("io.etcdprobe.cli.Main");
    command.addAll(List.of(arguments));
    Path out = Files.createTempFile(scratch, "out", "");
    Path err = Files.createTempFile(scratch, "err", "");
    // A check for node-problem-detector ends itself after some seconds, however little it has run.
    boolean deadline = command.contains("--format=npd");
    Process process =
        new ProcessBuilder(deadline ? Priority.highest(command) : Priority.raised(command))
            .redirectOutput(out.toFile())
            .redirectError(err.toFile())
            .start();
    process.getOutputStream().close();
    return new ProbeProcess(process, out, err);
  }

  /** {@code ./verify} notes the classes that tests use, also in the processes that they start. */
  private static List<String> classesLog() {
    String file = ":file=";
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(argument -> argument.startsWith("-Xlog:class+load" + file))
        .map(argument -> argument.substring(argument.indexOf(file) + file.length()))
        .map(log -> "-Xlog:class+load" + file + Path.of(log).toAbsolutePath().normalize())
        .toList();
  }

  public Result await() throws IOException, InterruptedException {
    if (!process.waitFor(90, TimeUnit.SECONDS)) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
      throw new AssertionError(
          "it did not end; it said: " + Files.readString(out) + Files.readString(err));
    }
    return new Result(process.exitValue(), Files.readString(out), Files.readString(err));
  }

  /** Waits until a condition is true, for at most a minute. */
  public void until(String what, BooleanSupplier condition) throws IOException {
    long begun = System.nanoTime();
    while (!condition.getAsBoolean()) {
      long waited = System.nanoTime() - begun;
      if (waited > PATIENCE_NANOS || !process.isAlive()) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        throw new AssertionError(
            "never came: " + what + "; it said: " + Files.readString(out) + Files.readString(err));
      }
      // Other tests run beside this one, and a look can mean to read a page or a long output.
      LockSupport.parkNanos(Math.clamp(waited / 10, SHORTEST_NANOS, LONGEST_NANOS));
    }
  }

  /** Sends a signal to the command itself, even under a tracer. */
  public void signal(String name) throws IOException, InterruptedException {
    ProcessHandle java = process.descendants().findFirst().orElse(process.toHandle());
    new ProcessBuilder("kill", "-" + name, Long.toString(java.pid())).start().waitFor();
  }

  /** The standard output so far. */
  public String printed() {
    try {
      return Files.readString(out);
    } catch (IOException unreadable) {
      return "";
    }
  }

  /** The standard error so far. */
  public String said() {
    try {
      return Files.readString(err);
    } catch (IOException unreadable) {
      return "";
    }
  }

  public boolean alive() {
    return process.isAlive();
  }
}
