package io.etcdprobe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.testing.FailureRecordings;
import io.etcdprobe.testing.Waits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.TerminalFailureException;

/** Runs etcd-probe as a separate process, as a user's shell does. */
public final class ProbeProcess {

  private static final RoutedStream OUT = new RoutedStream(System.out);

  private static final RoutedStream ERR = new RoutedStream(System.err);

  static {
    System.setOut(new PrintStream(OUT, true, StandardCharsets.UTF_8));
    System.setErr(new PrintStream(ERR, true, StandardCharsets.UTF_8));
    // Kills child processes at exit, because a failed test does not stop its sidecar.
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() ->
                ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly)));
  }

  /** The exit status, standard output and standard error of a command. */
  public record Result(int status, String out, String err) {
    /**
     * Returns standard output with each run of whitespace replaced by one space, because line
     * breaks depend on the terminal width.
     */
    public String text() {
      return out.replaceAll("\\s+", " ");
    }

    /** Parses standard output, for a command that ran with {@code --format=json}. */
    public JsonNode json() throws IOException {
      assertThat(out).as("%s", this).startsWith("{");
      return new ObjectMapper().readTree(out);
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

  /** Runs the command and waits until it exits. */
  public static Result run(Path scratch, String... arguments)
      throws IOException, InterruptedException {
    return start(scratch, List.of(), arguments).await();
  }

  /**
   * Runs the command in the test's own process, which avoids starting a JVM. Use it for commands
   * that exit on their own and need no signals or environment variables. This method is
   * thread-safe.
   */
  public static Result inside(String... arguments) {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    ByteArrayOutputStream stderr = new ByteArrayOutputStream();
    int status;
    OUT.target.set(printed);
    ERR.target.set(stderr);
    try {
      status = Main.run(FailureRecordings.traced(arguments), System.out, System.err);
    } finally {
      OUT.target.remove();
      ERR.target.remove();
    }
    return new Result(
        status, printed.toString(StandardCharsets.UTF_8), stderr.toString(StandardCharsets.UTF_8));
  }

  /**
   * Runs a command once with {@link #inside}, and asserts that it exits with 0. An OK for a real
   * cluster needs a quiet machine, so the test must be {@code @Nightly}.
   */
  public static Result expectOk(String... arguments) {
    Result result = inside(arguments);
    assertThat(result.status()).as("%s", result).isZero();
    return result;
  }

  /**
   * Starts the command in a new process.
   *
   * @param scratch the directory for its output, which must not be the measured directory
   * @param prefix a wrapper command such as strace or setpriv, or empty for none
   */
  public static ProbeProcess start(Path scratch, List<String> prefix, String... arguments)
      throws IOException {
    List<String> command = new ArrayList<>(prefix);
    command.addAll(StartArchive.java());

    command.add("io.etcdprobe.cli.Main");
    command.addAll(List.of(FailureRecordings.traced(arguments)));
    Path out = Files.createTempFile(scratch, "out", "");
    Path err = Files.createTempFile(scratch, "err", "");

    Process process =
        new ProcessBuilder(command)
            .redirectOutput(out.toFile())
            .redirectError(err.toFile())
            .start();
    process.getOutputStream().close();
    return new ProbeProcess(process, out, err);
  }

  public Result await() throws IOException, InterruptedException {
    // The limit only ends a hang. A script with many commands takes minutes on a busy machine.
    if (!process.waitFor(5, TimeUnit.MINUTES)) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
      throw new AssertionError(
          "the process did not exit; output: " + Files.readString(out) + Files.readString(err));
    }
    return new Result(process.exitValue(), Files.readString(out), Files.readString(err));
  }

  /** Waits until a condition is true. Fails after one minute, or if the process exits first. */
  public void until(String what, Callable<Boolean> condition) {
    try {
      Waits.await(what).failFast(() -> !process.isAlive() && !condition.call()).until(condition);
    } catch (ConditionTimeoutException | TerminalFailureException never) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
      throw new AssertionError(
          "gave up waiting for: " + what + "; output: " + printed() + stderr(), never);
    }
  }

  /** Sends SIGINT repeatedly until the process exits, as an impatient user does. */
  public void interruptUntilExit() {
    Waits.await("the process exits")
        .atMost(Duration.ofSeconds(30))
        .until(() -> {
          signal("INT");
          return !process.isAlive();
        });
  }

  /** Sends a signal to the Java process, even if it runs under a wrapper such as strace. */
  public void signal(String name) throws IOException, InterruptedException {
    // A prefix may start the JVM as its child, and the JVM has children too, such as systemctl.
    ProcessHandle java =
        Stream.concat(Stream.of(process.toHandle()), process.descendants())
            .filter(each -> each.info().command().orElse("").endsWith("/java"))
            .findFirst()
            .orElse(process.toHandle());
    // A minimal Debian has kill only as a shell built-in.
    new ProcessBuilder("sh", "-c", "kill -" + name + " " + java.pid()).start().waitFor();
  }

  /** Returns the standard output written so far. */
  public String printed() {
    try {
      return Files.readString(out);
    } catch (IOException unreadable) {
      return "";
    }
  }

  /** Returns the standard error written so far. */
  public String stderr() {
    try {
      return Files.readString(err);
    } catch (IOException unreadable) {
      return "";
    }
  }

  public boolean alive() {
    return process.isAlive();
  }

  /** An output stream that writes to a per-thread target. Child threads inherit the target. */
  private static final class RoutedStream extends OutputStream {

    private final ThreadLocal<OutputStream> target;

    RoutedStream(OutputStream otherwise) {
      target =
          new InheritableThreadLocal<>() {
            @Override
            protected OutputStream initialValue() {
              return otherwise;
            }
          };
    }

    @Override
    public void write(int value) throws IOException {
      target.get().write(value);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      target.get().write(bytes, offset, length);
    }
  }
}
