package io.etcdprobe.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.lab.cluster.Shell;
import io.etcdprobe.testing.Require;
import io.etcdprobe.testing.SilentEndpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Runs the external programs that tests use to check the shipped files. */
public final class Tool {

  /**
   * The last part of a test shell script. The first part must start a sidecar in the background,
   * with $3 as its log file. This part waits until the log says that the disk probe is running.
   * Then it stops the sidecar and prints the log and the exit status.
   */
  private static final String UNTIL_IT_RUNS =
      """
      pid=$!
      tries=0
      until grep -q ': running' "$3" || [ $tries -ge 300 ]; do
        tries=$((tries + 1))
        sleep 0.1
      done
      kill -TERM $pid || true
      status=0
      wait $pid || status=$?
      cat "$3"
      echo "ended with $status"
      """;

  private static final Duration TIMEOUT = Duration.ofSeconds(120);

  private Tool() {}

  /**
   * Completes a script that starts a sidecar in the background. It can pass {@code $endpoint} to
   * the sidecar, and is followed by {@link #UNTIL_IT_RUNS}.
   */
  static String untilItProbes(String script) {
    return "endpoint=" + SilentEndpoint.URL + "\n" + script + UNTIL_IT_RUNS;
  }

  /**
   * The result of running a program.
   *
   * @param status the exit status
   * @param output the standard output and standard error
   */
  public record Result(int status, String output) {}

  /** Returns the distribution that the build created, which must exist. */
  public static Path distribution() throws IOException {
    Path current = Path.of("../probe-cli/target/dist/current");
    Require.that(Files.isDirectory(current), "the packaged distribution (run ./verify --full)");
    return current.toRealPath();
  }

  public static Result run(String... command) throws IOException, InterruptedException {
    return run(List.of(command));
  }

  public static Result run(List<String> command) throws IOException, InterruptedException {
    return run(new ProcessBuilder(command).redirectErrorStream(true));
  }

  static Result run(ProcessBuilder command) throws IOException, InterruptedException {
    Process process = command.start();
    String output = Shell.finish(process, TIMEOUT, String.join(" ", command.command()));
    return new Result(process.exitValue(), output);
  }

  /** Creates a copy of the launcher with more JVM flags, and returns its path. */
  static Path launcherWith(String flags, Path directory) throws IOException {
    Path distribution = distribution();
    Files.createDirectories(directory.resolve("bin"));
    for (String part : List.of("lib", "runtime")) {
      Files.createSymbolicLink(directory.resolve(part), distribution.resolve(part));
    }
    String launcher = Files.readString(distribution.resolve("bin/etcd-probe"));
    String changed = launcher.replace(" -jar ", " " + flags + " -jar ");
    assertThat(changed).isNotEqualTo(launcher);
    Path program = directory.resolve("bin/etcd-probe");
    Files.writeString(program, changed);
    assertThat(program.toFile().setExecutable(true)).isTrue();
    return program;
  }
}
