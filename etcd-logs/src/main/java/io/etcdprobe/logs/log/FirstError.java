package io.etcdprobe.logs.log;

import io.etcdprobe.core.explain.evidence.LoggedError;
import io.etcdprobe.logs.log.LogRecord.Level;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the first error line of a log. Errors that became events are not included.
 *
 * <p>A later error replaces the remembered error if it is more important. Errors that prevent
 * calling the cluster healthy are the most important. Other lines at level error or above come
 * second. Warnings come third, together with journald lines that have no level.
 */
final class FirstError {

  /** The errors of etcd's own requests that its clients get at the same time. */
  private static final List<String> REFUSALS =
      List.of(
          "etcdserver: request timed out",
          "etcdserver: too many requests",
          "etcdserver: mvcc: database space exceeded",
          "etcdserver: corrupt cluster");

  /** Texts that etcd logs at level error during a normal shutdown, start or upgrade. */
  private static final List<String> HARMLESS =
      List.of(
          "http: Server closed",
          "mux: server closed",
          "mux: listener closed",
          "use of closed network connection",
          "cannot detect storage schema version");

  private @Nullable LoggedError first;
  private boolean severe;
  private boolean unexplained;

  /** Returns the first error, or null if there is none. */
  @Nullable LoggedError first() {
    return first;
  }

  /** Returns whether the log has a failed health check or an unrecognized line at level error. */
  boolean unexplained() {
    return unexplained;
  }

  /** Records that etcd exited with an error status. An earlier error may be the reason. */
  void exited(long number, String message) {
    unexplained = true;
    first = first == null ? new LoggedError(number, message) : first;
  }

  private static boolean fails(LogRecord record) {
    return (record.level() == Level.WARNING || record.level() == Level.UNKNOWN)
        && (record.contains("fail") || record.contains("error"));
  }

  /**
   * Checks whether a line is an error to remember. Call this only for lines that produced no event.
   *
   * @param message the recognized message, or null if the message is unknown
   * @param starting whether the member has just started and has no leader yet. Failed health checks
   *     are normal at that time.
   * @param number the line number in the file, starting at 1
   */
  void take(LogRecord record, @Nullable KnownMessage message, boolean starting, long number) {
    if (unexplained) {
      return;
    }
    if (message == KnownMessage.UNHEALTHY && !starting) {
      unexplained = true;
      first = new LoggedError(number, healthCheck(record));
    } else if (record.level().isError()) {
      unexplained =
          (message == null || message == KnownMessage.MAY_END)
              && HARMLESS.stream().noneMatch(record::contains);
      first = unexplained || !severe ? new LoggedError(number, record.failure()) : first;
      severe = true;
    } else if (!starting && fails(record) && REFUSALS.stream().anyMatch(record::contains)) {
      unexplained = true;
      first = new LoggedError(number, record.failure());
    } else if (first == null && fails(record)) {
      first = new LoggedError(number, record.failure());
    }
  }

  /**
   * Returns the message of a failed health check, followed by the reason. The reason is in the
   * {@code output} or {@code reason} field.
   */
  private static String healthCheck(LogRecord record) {
    String reason = record.field("output") + record.field("reason");
    return reason.isEmpty() ? record.quote() : LogRecord.plain(record.quote() + ": " + reason);
  }
}
