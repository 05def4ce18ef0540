package io.etcdprobe.lab;

import io.etcdprobe.lab.cluster.Group;
import io.etcdprobe.lab.cluster.WatchdogAccess;
import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.lab.score.WatchdogLine;
import io.etcdprobe.lab.score.WatchdogReport;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Runs the monitoring tool under test, which the lab calls the watchdog. It is a process that
 * prints each report as one line of JSON.
 */
final class Watchdog implements AutoCloseable {

  /** The number of characters of a malformed line to include in the error message. */
  private static final int SHOWN_CHARS = 120;

  private final Process process;
  private final Path errors;
  private final CountDownLatch firstReport = new CountDownLatch(1);
  private final List<WatchdogLine> reports = new ArrayList<>();
  private final List<String> malformed = new ArrayList<>();
  private final List<String> lines = new ArrayList<>();

  /**
   * Starts the monitoring tool being tested (the watchdog).
   *
   * @param command the shell command that starts the tool. {@link WatchdogAccess} fills in its
   *     placeholders.
   */
  Watchdog(String command, WatchdogAccess access, Group group, Path directory) throws IOException {
    errors = directory.resolve("watch.err");
    String line = access.fill(command);
    process =
        group.start(
            List.of("sh", "-c", "exec " + line),
            new ProcessBuilder().redirectError(errors.toFile()));
    Thread.ofPlatform().daemon().name("watchdog").start(this::listen);
  }

  private void listen() {
    try (BufferedReader reader =
        new BufferedReader(
            new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        accept(line, System.nanoTime());
      }
    } catch (IOException ended) {
      // The process was stopped and its output was closed.
    } finally {
      firstReport.countDown();
    }
  }

  private synchronized void accept(String line, long nanos) {
    lines.add(line);
    try {
      reports.add(new WatchdogLine(nanos, WatchdogReport.parse(line)));
      firstReport.countDown();
    } catch (IllegalArgumentException wrong) {
      malformed.add(
          wrong.getMessage() + " in: " + line.substring(0, Math.min(SHOWN_CHARS, line.length())));
    }
  }

  /**
   * Waits for the watchdog's first report.
   *
   * @throws IOException if no report arrives in time. The message includes the watchdog's output.
   */
  void awaitFirst(long seconds) throws IOException, InterruptedException {
    if (!firstReport.await(seconds, TimeUnit.SECONDS) || reports().isEmpty()) {
      throw new IOException(
          "the watchdog printed no report within "
              + seconds
              + " s; "
              + (process.isAlive() ? "it runs" : "it ended with " + process.exitValue())
              + "; "
              + malformed().stream().findFirst().orElse(complaint()));
    }
  }

  private String complaint() throws IOException {
    List<String> output = Files.readAllLines(errors);
    return output.isEmpty() ? "its standard error is empty" : String.join(" / ", output);
  }

  /**
   * Returns the messages that the script {@code lab/sidecar-watch} printed. For example, the
   * sidecar should slow down its polling in a healthy cluster. The script prints a message if that
   * never happened.
   */
  List<String> remarks() throws IOException {
    return Files.readAllLines(errors).stream()
        .filter(line -> line.startsWith("sidecar-watch:"))
        .toList();
  }

  boolean alive() {
    return process.isAlive();
  }

  synchronized List<WatchdogLine> reports() {
    return List.copyOf(reports);
  }

  /** Returns an error message for each output line that was not a valid report. */
  synchronized List<String> malformed() {
    return List.copyOf(malformed);
  }

  /** Returns all output lines, unchanged and in order. */
  synchronized List<String> lines() {
    return List.copyOf(lines);
  }

  @Override
  public void close() throws IOException {
    Cleanup.terminate(process);
    Files.deleteIfExists(errors);
  }
}
