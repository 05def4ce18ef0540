package io.etcdprobe.export.log;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.WatchReport;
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
 * Saves watch reports to a file for later use by {@code etcd-probe explain}. A report is saved when
 * the cluster's state changes, every 10s while the status is not OK, and every 5 minutes otherwise.
 * Each line is a {@link DocumentType#WATCH} document.
 *
 * <p>Two limits restrict disk usage. The file grows by at most {@link #DAILY_BYTES} per member per
 * day on average. When it reaches {@link #FILE_BYTES}, it is renamed to {@code FILE.1}, which
 * replaces the previous file of that name.
 *
 * <p>Writing never blocks the caller. This class is not thread-safe.
 */
public final class WatchRecord implements AutoCloseable {

  /** The number of bytes that may be written per member per day, averaged over several days. */
  public static final long DAILY_BYTES = 2_000_000;

  /** The size at which the file is rotated. */
  public static final long FILE_BYTES = 8_000_000;

  /**
   * The maximum number of bytes that can be saved up for later. The unused part of the daily write
   * limit is saved up, so that more can be written during an incident. This is enough for about 400
   * reports of a three-member cluster.
   */
  private static final double MAX_BUDGET_BYTES = 1_000_000;

  private static final Duration QUIET = Duration.ofMinutes(5);
  private static final Duration TROUBLED = Duration.ofSeconds(10);
  private static final double DAY_SECONDS = 86_400;

  private final @Nullable Path file;
  private final Consumer<String> notices;
  private final LineSink sink;
  private long fileBytes;
  private double budgetBytes = MAX_BUDGET_BYTES;

  /**
   * The size in bytes of the last skipped line. A line is skipped if it is larger than {@code
   * budgetBytes}, the number of bytes that may be written now. No JSON is generated until {@code
   * budgetBytes} has grown to this size.
   */
  private double neededBytes;

  private @Nullable Instant lastReportTime;
  private @Nullable WatchReport written;

  private WatchRecord(
      @Nullable Path file, long fileBytes, LineSink sink, Consumer<String> notices) {
    this.file = file;
    this.fileBytes = fileBytes;
    this.sink = sink;
    this.notices = notices;
  }

  /**
   * Opens the file in which reports are saved. Appends to the file, and creates it if it does not
   * exist.
   *
   * @param notices the receiver of status messages. It gets one message when writing fails and one
   *     when writing works again.
   * @throws IOException if the file cannot be opened. The message is meant for the user.
   */
  public static WatchRecord append(Path file, Consumer<String> notices) throws IOException {
    LineSink sink = LineSink.append("record", file, notices);
    return new WatchRecord(file, Files.size(file), sink, notices);
  }

  /**
   * Opens the file in which a long-running process saves its reports. The directory of the file
   * does not have to exist yet. See {@link LineSink#appendLater}.
   */
  public static WatchRecord appendLater(Path file, Consumer<String> notices) throws IOException {
    LineSink sink = LineSink.appendLater("record", file, notices);
    return new WatchRecord(file, Files.exists(file) ? Files.size(file) : 0, sink, notices);
  }

  /** Returns an instance that discards all reports. */
  public static WatchRecord nowhere() {
    return new WatchRecord(null, 0, LineSink.nowhere(), ignored -> {});
  }

  /**
   * Saves the report if the cluster's state has changed or a periodic report is due. The number of
   * bytes written per day is limited (see {@link #DAILY_BYTES}). A report that would exceed this
   * limit is skipped.
   */
  public void take(WatchReport report) {
    if (file == null) {
      return;
    }
    Instant now = report.time();
    Instant before = lastReportTime == null ? now : lastReportTime;
    lastReportTime = now;
    double seconds = Math.max(0, Duration.between(before, now).toNanos() / 1e9);
    budgetBytes =
        Math.min(
            MAX_BUDGET_BYTES,
            budgetBytes + seconds * Math.max(1, report.known()) * DAILY_BYTES / DAY_SECONDS);
    if (budgetBytes < neededBytes || !due(report)) {
      return;
    }
    String line = DocumentType.WATCH.line(report);
    if (line.length() > budgetBytes) {
      neededBytes = Math.min(MAX_BUDGET_BYTES, line.length());
      return;
    }
    neededBytes = 0;
    if (fileBytes > FILE_BYTES) {
      rotate(file);
    }
    sink.offer(line);
    budgetBytes -= line.length();
    fileBytes += line.length() + 1;
    written = report;
  }

  private boolean due(WatchReport report) {
    WatchReport last = written;
    if (last == null || !significantState(last).equals(significantState(report))) {
      return true;
    }
    Duration since = Duration.between(last.time(), report.time());
    return since.compareTo(report.status() == Status.OK ? QUIET : TROUBLED) >= 0
        || since.isNegative();
  }

  /** Returns the parts of a report that are compared to detect a change in the cluster's state. */
  private static List<Object> significantState(WatchReport report) {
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

  private void rotate(Path full) {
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
