package io.etcdprobe.logs.log;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.KnownError;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.CountedWarning;
import io.etcdprobe.core.incident.evidence.LoggedError;
import io.etcdprobe.logs.catalog.LineRule;
import io.etcdprobe.logs.catalog.LogMessage;
import io.etcdprobe.logs.catalog.LogMessage.Foreign;
import io.etcdprobe.logs.log.LogRecord.Level;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Counts the warnings and errors of one file that became no event, and decides whether they rule
 * out OK. A failed health check or an unknown error does so at once. An unknown warning does so if
 * it keeps coming. A {@linkplain LogMessage.Kind#SYMPTOM symptom} that keeps coming becomes an
 * event.
 */
final class OtherWarnings {

  private static final long SECOND = 1_000_000_000L;

  /** A line keeps coming if it appears in this many different seconds. */
  private static final int OFTEN = 5;

  /** A symptom must also last longer than planned work takes. */
  private static final long LASTING_NANOS = 30 * SECOND;

  /**
   * A longer pause ends a series of symptoms. etcd retries a failed hourly compaction every six
   * minutes.
   */
  private static final long PAUSE_NANOS = 420 * SECOND;

  private static final int MAX_KINDS = 200;
  private static final int MAX_SHOWN = 10;

  /** Matches the words of a message up to its first value. */
  private static final Pattern FIXED_START =
      Pattern.compile("(?:\\S*\\d\\S* )?((?:[^\\s\\d\"]++ ?(?!\\S*\\d)){0,8})");

  /** The lines with one message. */
  private static final class Series {
    private final LoggedError first;
    private final @Nullable LogMessage message;
    private @Nullable String meaning;
    private boolean harmless;
    private @Nullable String sample;
    private long count;
    private int seconds;
    private long from;
    private long latest = Long.MIN_VALUE / 2;

    private Series(LoggedError first, @Nullable LogMessage message) {
      this.first = first;
      this.message = message;
      this.meaning = message == null ? null : message.meaning();
      this.harmless = message != null && message.kind() == LogMessage.Kind.HARMLESS;
    }

    private void add(long at) {
      count++;
      if (message != null && Math.abs(at - latest) > PAUSE_NANOS) {
        from = at;
        seconds = 0;
      }
      seconds += at / SECOND == latest / SECOND ? 0 : 1;
      latest = at;
    }

    private boolean keepsComing() {
      return seconds >= OFTEN && (message == null || Math.abs(latest - from) >= LASTING_NANOS);
    }
  }

  private final Map<String, Series> series = new LinkedHashMap<>();
  private @Nullable LoggedError first;
  private boolean severe;
  private boolean unexplained;
  private boolean unknown;
  private @Nullable TimeRange failedChecks;
  private @Nullable LogLine wrongUsage;
  private @Nullable LogLine gatewayFailed;

  /** Returns the line that rules out OK, or else the first that reports a failure, or null. */
  @Nullable LoggedError first() {
    return first;
  }

  /** Returns whether a line rules out OK. */
  boolean unexplained() {
    return unexplained;
  }

  /** Returns the time of all failed health checks, or null unless only they rule out OK. */
  @Nullable TimeRange onlyFailedChecks() {
    return unknown ? null : failedChecks;
  }

  /** Returns the most frequent warnings, with the unknown ones first. */
  List<CountedWarning> counted() {
    return series.values().stream()
        .map(each ->
            new CountedWarning(each.first, each.count, each.meaning, each.harmless, each.sample))
        .sorted(CountedWarning.MOST_RELEVANT_FIRST)
        .limit(MAX_SHOWN)
        .toList();
  }

  /** Remembers the first line at level error, or else the first whose words report a failure. */
  void remember(OwnText own, long number) {
    if (own.level().isError() && !severe && !unexplained) {
      severe = true;
      first = new LoggedError(number, own.failure());
    } else if (first == null && (own.contains("fail") || own.contains("error"))) {
      first = new LoggedError(number, own.failure());
    }
  }

  /**
   * Takes a line of etcd that produced no event.
   *
   * @param message its row in the catalog; null if there is none
   */
  void take(LogRecord record, OwnText own, @Nullable LogMessage message, LogLine line) {
    Level level = record.level();
    LogStream writer = line.writer();
    if (message != null
        && message.text().contains("addrConn.createTransport")
        && own.contains("remote error: tls: ")) {
      gatewayFailed = line;
      checkGateway(line);
    }
    if (level == Level.INFO || level == Level.NOTICE) {
      return;
    }
    if (message == null || message.kind() != LogMessage.Kind.HARMLESS) {
      remember(own, line.number());
    }
    if (message == null) {
      if (level != Level.UNKNOWN) {
        Series same = count(fixedStart(own.message()), own::failure, null, line);
        unknown |= level.isError() || same.keepsComing();
        if (!unexplained && unknown) {
          first = level.isError() ? new LoggedError(line.number(), own.failure()) : same.first;
          unexplained = true;
        }
      }
    } else if (!writer.starting()) {
      takeKnown(record, own, message, line);
    }
  }

  private void takeKnown(LogRecord record, OwnText own, LogMessage message, LogLine line) {
    boolean check = message.rule().reader() == LineRule.Reader.FAILED_CHECK;
    if (check) {
      ruleOutOk(own, line);
      TimeRange at = new TimeRange(line.at(), line.at());
      failedChecks = failedChecks == null ? at : failedChecks.and(at);
    }
    // Near an event, the event decides whether this was planned work.
    boolean stranger = message.rule().reader() == LineRule.Reader.SENDER;
    if ((check || stranger || !message.hasReader()) && !line.writer().troubled(line.at())) {
      Series same = count(message.text(), message::text, message, line);
      if (same.count == 1 && message.foreign() != Foreign.NONE) {
        same.sample = record.sample();
      }
      if (stranger) {
        same.meaning = "A caller that is not one of this cluster's members used the peer port.";
      } else if (message.kind() == LogMessage.Kind.SYMPTOM && same.keepsComing()) {
        line.explained(
            EventType.FAILED,
            own.failure(),
            new KnownError(
                Cause.OPERATION_FAILED, message.meaning() + " This keeps happening.", List.of()));
      }
    }
  }

  /** Counts a failed handshake that is no event. It never rules out OK. */
  void note(LogRecord record, Handshake handshake, LogLine line) {
    if (handshake.localWithWrongUsage()) {
      wrongUsage = line;
      checkGateway(line);
    }
    Series same =
        series.computeIfAbsent(
            "handshake " + handshake.reason() + handshake.error().split(": current time", 2)[0],
            _ -> new Series(new LoggedError(line.number(), handshake.text()), null));
    same.add(line.at());
    if (same.count == 1) {
      same.meaning = handshake.meaning();
      same.harmless = handshake.harmless();
      same.sample = record.sample();
    }
  }

  /**
   * Adds an event if both ends of the gateway's connection have logged its failure. The gateway
   * presents the server certificate as a client.
   */
  private void checkGateway(LogLine line) {
    if (wrongUsage != null
        && gatewayFailed != null
        && wrongUsage.writer().equals(gatewayFailed.writer())
        && Math.abs(wrongUsage.at() - gatewayFailed.at()) <= 2 * SECOND) {
      line.quoted(
          EventType.FAILED,
          "",
          "rejected its own gateway: x509: certificate specifies an incompatible key usage");
      wrongUsage = null;
      gatewayFailed = null;
    }
  }

  private Series count(
      String key, Supplier<String> text, @Nullable LogMessage message, LogLine line) {
    boolean room = message != null || series.size() < MAX_KINDS || series.containsKey(key);
    Series same =
        series.computeIfAbsent(
            room ? key : "", _ -> new Series(new LoggedError(line.number(), text.get()), message));
    same.add(line.at());
    return same;
  }

  private static String fixedStart(String message) {
    Matcher words = FIXED_START.matcher(message).region(0, Math.min(message.length(), 100));
    return words.lookingAt() ? words.group(1) : "";
  }

  private void ruleOutOk(OwnText own, LogLine line) {
    if (!unexplained) {
      // A health check has its reason in one of these fields.
      String reason = own.field("output") + own.field("reason");
      first =
          new LoggedError(
              line.number(),
              reason.isEmpty() ? own.failure() : LogRecord.plain(own.quote() + ": " + reason));
      unexplained = true;
    }
  }
}
