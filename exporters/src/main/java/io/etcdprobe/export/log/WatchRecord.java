package io.etcdprobe.export.log;

import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.finding.WatchStatus;
import io.etcdprobe.export.json.DocumentType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what a watch saw, for {@code etcd-probe explain}: a report when something changes, every
 * few seconds while something is wrong, and every few minutes while nothing is. The lines are those
 * of {@link DocumentType#WATCH}.
 *
 * <p>It is bounded twice. Each member may take {@link #DAILY_BYTES} a day on average. The file is
 * moved to {@code FILE.1} when it has {@link #FILE_BYTES}, and what was there is gone. It never
 * holds up the caller. Use from one thread.
 */
public final class WatchRecord implements AutoCloseable {

  /** What a member may take a day, on average over some days. */
  public static final long DAILY_BYTES = 2_000_000;

  /** The file's size when a new one is begun. */
  public static final long FILE_BYTES = 8_000_000;

  /** Saved up for trouble: some 400 reports of three members. */
  private static final double MOST_SAVED_BYTES = 1_000_000;

  private static final Duration QUIET = Duration.ofMinutes(5);
  private static final Duration TROUBLED = Duration.ofSeconds(10);
  private static final double DAY_SECONDS = 86_400;

  private final @Nullable Path file;
  private final Consumer<String> notices;
  private final LineSink sink;
  private long fileBytes;
  private double savedBytes = MOST_SAVED_BYTES;

  /** The length of the line that did not fit. No JSON is made until that much is saved up. */
  private double neededBytes;

  private @Nullable Instant lookedAt;
  private @Nullable WatchReport written;

  private WatchRecord(
      @Nullable Path file, long fileBytes, LineSink sink, Consumer<String> notices) {
    this.file = file;
    this.fileBytes = fileBytes;
    this.sink = sink;
    this.notices = notices;
  }

  /**
   * Goes on with a file, or creates it.
   *
   * @param notices receives a message when something cannot be written, and when that is over
   * @throws IOException if the file cannot be opened, with a message for the user
   */
  public static WatchRecord append(Path file, Consumer<String> notices) throws IOException {
    LineSink sink = LineSink.append("record", file, notices);
    return new WatchRecord(file, Files.size(file), sink, notices);
  }

  /** The same for a process that stays: {@link LineSink#appendLater}. */
  public static WatchRecord appendLater(Path file, Consumer<String> notices) throws IOException {
    LineSink sink = LineSink.appendLater("record", file, notices);
    return new WatchRecord(file, Files.exists(file) ? Files.size(file) : 0, sink, notices);
  }

  /** Keeps nothing. */
  public static WatchRecord nowhere() {
    return new WatchRecord(null, 0, LineSink.nowhere(), ignored -> {});
  }

  /** Takes the latest report, and keeps it if it contains something new. */
  public void take(WatchReport report) {
    if (file == null) {
      return;
    }
    Instant now = report.time();
    Instant before = lookedAt == null ? now : lookedAt;
    lookedAt = now;
    double seconds = Math.max(0, Duration.between(before, now).toNanos() / 1e9);
    savedBytes =
        Math.min(
            MOST_SAVED_BYTES,
            savedBytes + seconds * Math.max(1, report.known()) * DAILY_BYTES / DAY_SECONDS);
    if (savedBytes < neededBytes || !due(report)) {
      return;
    }
    String line = DocumentType.WATCH.line(report);
    if (line.length() > savedBytes) {
      neededBytes = Math.min(MOST_SAVED_BYTES, line.length());
      return;
    }
    neededBytes = 0;
    if (fileBytes > FILE_BYTES) {
      begin(file);
    }
    sink.offer(line);
    savedBytes -= line.length();
    fileBytes += line.length() + 1;
    written = report;
  }

  private boolean due(WatchReport report) {
    WatchReport last = written;
    if (last == null || !story(last).equals(story(report))) {
      return true;
    }
    Duration since = Duration.between(last.time(), report.time());
    return since.compareTo(report.status() == WatchStatus.OK ? QUIET : TROUBLED) >= 0
        || since.isNegative();
  }

  /** What changes when something happens. */
  private static List<Object> story(WatchReport report) {
    return List.of(
        report.cluster().leader(),
        report.cluster().term(),
        report.cluster().leaderMoves(),
        report.protection() == null ? Map.of() : report.protection().counts(),
        report.members().stream().filter(MemberReport::reachable).map(MemberReport::name).toList(),
        report.findings().stream().map(WatchRecord::identity).toList());
  }

  private static List<Object> identity(Finding finding) {
    return List.of(finding.member(), finding.cause(), finding.severity());
  }

  private void begin(Path full) {
    try {
      Files.move(
          full,
          full.resolveSibling(full.getFileName() + ".1"),
          StandardCopyOption.REPLACE_EXISTING,
          StandardCopyOption.ATOMIC_MOVE);
      sink.reopen();
    } catch (IOException refused) {
      notices.accept("keeps growing because it cannot be rotated: " + refused.getMessage());
    }
    fileBytes = 0;
  }

  @Override
  public void close() {
    sink.close();
  }
}
