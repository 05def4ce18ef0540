package io.etcdprobe.cli.sidecar;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.settings.EventTarget;
import io.etcdprobe.cli.settings.OutputOptions;
import io.etcdprobe.core.finding.FindingEvent;
import io.etcdprobe.core.finding.Protection;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.log.LineSink;
import io.etcdprobe.export.text.watch.WatchLine;
import io.etcdprobe.fsync.host.ForeignFiles;
import io.etcdprobe.watch.history.HistoryStore;
import io.etcdprobe.watch.trace.TraceWriter;
import java.io.FileDescriptor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Opens the files that a sidecar writes. The findings log lists the detected problems. The trace
 * file is the input of {@code watch --replay}.
 */
final class OutputTargets {

  private OutputTargets() {}

  /**
   * Opens the output that gets one line whenever a finding (a detected problem) begins, changes or
   * ends.
   *
   * @param log receives later write errors
   */
  static LineSink events(EventTarget target, NoticeLog log) throws UsageException {
    try {
      if (target instanceof EventTarget.ToFile file) {
        ForeignFiles.requireOwnFile(file.path());
      }
      return switch (target) {
        case EventTarget.StandardOutput _, EventTarget.Journal _ ->
            LineSink.to(
                "events", FileDescriptor.out, what -> log.write("events", "events: " + what));
        case EventTarget.ToFile file ->
            LineSink.appendLater(
                "events", file.path(), what -> log.write("events", "events: " + what));
        case EventTarget.Nowhere ignored -> LineSink.nowhere();
      };
    } catch (IOException refused) {
      throw new UsageException("events: " + refused.getMessage());
    }
  }

  /** Returns a line for each change since the previous report, which is null at first. */
  static List<String> lines(EventTarget target, @Nullable WatchReport before, WatchReport after) {
    return target instanceof EventTarget.Journal
        ? WatchLine.journal(before, after)
        : Stream.concat(
                FindingEvent.between(before, after).stream().map(DocumentType.EVENT::line),
                Protection.between(before, after).stream().map(DocumentType.PROTECTION::line))
            .toList();
  }

  /** Checks that the output files can be written, without creating them. */
  static void check(OutputOptions options) throws UsageException {
    if (options.events() instanceof EventTarget.ToFile file) {
      check("events", file.path());
    }
    if (options.trace() != null) {
      check("trace", options.trace());
    }
  }

  /** Checks that the history can be saved, without creating its directory. Null is off. */
  static void checkHistory(@Nullable Path directory) throws UsageException {
    try {
      if (directory != null) {
        HistoryStore.check(directory);
      }
    } catch (IOException refused) {
      throw new UsageException(
          "history: cannot write to %s: %s. Use another directory, or off."
              .formatted(directory, TraceWriter.reason(refused)));
    }
  }

  private static void check(String key, Path file) throws UsageException {
    try {
      ForeignFiles.requireOwnFile(file);
      LineSink.check(file);
    } catch (IOException refused) {
      throw new UsageException(key + ": " + refused.getMessage());
    }
  }

  /**
   * Opens the trace file, which stores all collected data for {@code watch --replay}. Returns null
   * if no file is given.
   */
  static @Nullable TraceWriter trace(@Nullable Path file, NoticeLog log) throws UsageException {
    try {
      return file == null
          ? null
          : TraceWriter.open(file, what -> log.write("trace", "trace: " + what));
    } catch (IOException refused) {
      throw new UsageException("trace: " + refused.getMessage());
    }
  }
}
