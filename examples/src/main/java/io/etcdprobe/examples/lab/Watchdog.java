package io.etcdprobe.examples.lab;

import io.etcdprobe.examples.lab.cluster.Group;
import io.etcdprobe.examples.lab.cluster.WatchdogAccess;
import io.etcdprobe.examples.lab.score.WatchdogLine;
import io.etcdprobe.examples.lab.score.WatchdogReport;
import io.etcdprobe.examples.process.Cleanup;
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

/** The watchdog under test: a process that prints one line of JSON for each report. */
final class Watchdog implements AutoCloseable {

  /** Characters shown of a malformed line. */
  private static final int SHOWN_CHARS = 120;

  private final Process process;
  private final Path errors;
  private final CountDownLatch firstReport = new CountDownLatch(1);
  private final List<WatchdogLine> reports = new ArrayList<>();
  private final List<String> malformed = new ArrayList<>();
  private final List<String> lines = new ArrayList<>();

  /**
   * @param command a shell command with the placeholders that {@link WatchdogAccess} fills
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
      // its process has been closed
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
   * Waits for its first report.
   *
   * @throws IOException if there is none; the message has its output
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

  /** Returns the remarks of {@code sidecar-watch}, such as that the sidecar never became quiet. */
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

  /** Lines that were not reports. */
  synchronized List<String> malformed() {
    return List.copyOf(malformed);
  }

  /** All lines as they came. */
  synchronized List<String> lines() {
    return List.copyOf(lines);
  }

  @Override
  public void close() throws IOException {
    Cleanup.end(process);
    Files.deleteIfExists(errors);
  }
}
