package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.common.UsesEnvironment;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.watch.history.HistoryFiles;
import io.etcdprobe.watch.trace.Input;
import io.etcdprobe.watch.trace.Inputs;
import io.etcdprobe.watch.trace.TraceWriter;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The option {@code --history} of the commands that read a sidecar's history on this machine. */
@Command
public final class HistoryOption extends UsesEnvironment {

  /** How long a reader waits for the files, which may be on the disk that hangs. */
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private static final Input<Found> FOUND = Input.of("history", Found.class);

  @Mixin private final SettingOptions options = SettingOptions.of(OutputOptions.HISTORY);

  /**
   * What was found in the directory.
   *
   * @param history the last week of all clusters; empty if there is none
   * @param problem why the history, or a part of it, could not be read; null if there is no problem
   * @param traces the trace files that exist, by incident ID
   */
  public record Found(History history, @Nullable String problem, Map<String, Path> traces) {
    /** Creates a result without traces. */
    public Found(History history, @Nullable String problem) {
      this(history, problem, Map.of());
    }
  }

  private record Read(HistoryFiles.Content content, Map<String, Path> traces) {}

  /** A read that runs in the background. */
  public interface Reading {

    /** Waits for the result, until 10s after the read began. */
    Found await(Instant now) throws InterruptedException;
  }

  /** Returns whether the option was passed. */
  public boolean given() {
    return !options.given().isEmpty();
  }

  /**
   * Returns the directory from the option, from the sidecar's variable or by default. Returns null
   * if the history is off.
   *
   * @throws UsageException if the option names no directory
   */
  public @Nullable Path directory() throws UsageException {
    String variable = environment().variables().get(OutputOptions.HISTORY.variable());
    if (!given() && variable != null && !variable.isBlank()) {
      return OutputOptions.HISTORY.type().read(variable);
    }
    Path directory = options.get(OutputOptions.HISTORY);
    if (given()
        && directory != null
        && (Files.notExists(directory) || Files.isRegularFile(directory))) {
      throw new UsageException(
          "--history: "
              + directory
              + " is not a directory. Pass the sidecar's history directory, or off.");
    }
    return directory;
  }

  /**
   * Starts to read the history.
   *
   * @throws UsageException if the option names no directory
   */
  public Reading start() throws UsageException {
    Inputs inputs = environment().inputs();
    Reading files = inputs.replayed() ? HistoryOption::none : startReading();
    return now -> inputs.read(FOUND, () -> files.await(now));
  }

  private static Found none(Instant now) {
    return new Found(History.empty(now), null);
  }

  private Reading startReading() throws UsageException {
    Path directory = directory();
    if (directory == null) {
      return HistoryOption::none;
    }
    HistoryFiles files = new HistoryFiles(directory);
    FutureTask<Read> task =
        new FutureTask<>(() -> new Read(files.read(Instant.now()), files.traces()));
    Thread.ofPlatform().daemon().name("history").start(task);
    long deadline = System.nanoTime() + LIMIT.toNanos();
    return now -> await(task, deadline, directory, now);
  }

  private static Found await(FutureTask<Read> task, long deadlineNanos, Path directory, Instant now)
      throws InterruptedException {
    try {
      Read read = task.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
      HistoryFiles.Content content = read.content();
      History all = content.history();
      String skipped = content.skipped().describe("skipped");
      return new Found(
          all.at(now).last(History.WEEK),
          skipped == null ? null : skipped + " in " + directory,
          read.traces());
    } catch (TimeoutException hangs) {
      return new Found(History.empty(now), "reading " + directory + " timed out after 10s");
    } catch (ExecutionException failed) {
      return new Found(
          History.empty(now),
          switch (failed.getCause()) {
            case NoSuchFileException _ -> null;
            case AccessDeniedException _ -> "cannot read " + directory + ". Run with sudo";
            case IOException other -> "cannot read " + directory + ": " + TraceWriter.reason(other);
            case null, default -> throw new IllegalStateException(failed);
          });
    }
  }
}
