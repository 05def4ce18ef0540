package io.etcdprobe.logs.log;

import io.etcdprobe.core.attribution.keys.SlowRequestGroup;
import io.etcdprobe.logs.catalog.ForeignText;
import io.etcdprobe.logs.catalog.LineRule;
import io.etcdprobe.logs.catalog.LogMessage;
import io.etcdprobe.logs.log.LogRecord.Format;
import io.etcdprobe.logs.log.LogRecord.Level;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The part of a log line that etcd wrote itself. Every event is read from this view, so that a
 * client cannot state a cause with a key, a header or a TLS server name. The line's row in the
 * catalog says which fields are etcd's, and which part of the message is a client's.
 */
final class OwnText {

  private static final String STEP_DURATION = "(duration: ";

  private final LogRecord record;
  private final @Nullable LogMessage row;
  private final String message;

  /** The values of all readable fields, once they are needed. */
  private @Nullable String values;

  /**
   * Creates the view of a line.
   *
   * @param row the line's row in the catalog; null if it has none
   */
  OwnText(LogRecord record, @Nullable LogMessage row) {
    this.record = record;
    this.row = row;
    this.message = row == null ? ofUnknown(record.message()) : row.ownPart(record.message());
  }

  /** Nobody has checked an unknown message, so what it quotes may be a client's. */
  private String ofUnknown(String text) {
    return record.level() == Level.FATAL ? text : ForeignText.withoutQuoted(record.unescaped(text));
  }

  Level level() {
    return record.level();
  }

  boolean isZap() {
    return record.format() == Format.ZAP;
  }

  String message() {
    return message;
  }

  /** Returns whether the message or a readable field contains the text. */
  boolean contains(String text) {
    return message.contains(text) || values().contains(text);
  }

  private String values() {
    if (values == null) {
      List<String> names = row == null ? LogMessage.COMMON_FIELDS : row.fields();
      values = String.join("\n", names.stream().map(this::field).toList());
    }
    return values;
  }

  /** Returns the value of a zap field, or an empty string if it is missing or not readable. */
  String field(String name) {
    if (row == null) {
      return LogMessage.COMMON_FIELDS.contains(name) ? ofUnknown(record.field(name)) : "";
    }
    return row.fields().contains(name) ? record.field(name) : "";
  }

  /**
   * Returns a duration in seconds, or NaN if there is none.
   *
   * @param field the name of the zap field
   * @param before the text that precedes the value in a capnslog message; null if capnslog does not
   *     log it
   */
  double seconds(@Nullable String field, @Nullable String before) {
    return GoDuration.seconds(value(field, before));
  }

  /**
   * Returns a name, address or ID from the line, or an empty string if there is none.
   *
   * @param field the name of the zap field; null if the value is in the message
   * @param before the text that precedes the value in the message; null if the message does not
   *     contain it
   */
  String word(@Nullable String field, @Nullable String before) {
    return firstWord(value(field, before));
  }

  /** Returns the first word of each string in an array field, or none if it is not readable. */
  List<String> words(String field) {
    return field(field).isEmpty()
        ? List.of()
        : JsonText.strings(record.fields(), field).stream().map(OwnText::firstWord).toList();
  }

  /**
   * Returns the word that follows the last occurrence of {@code before} in the message, or an empty
   * string if there is none.
   */
  String lastWord(String before) {
    int at = message.lastIndexOf(before);
    return at < 0 ? "" : firstWord(message.substring(at + before.length()).replace(':', ' '));
  }

  private String value(@Nullable String field, @Nullable String before) {
    if (isZap() && field != null) {
      return field(field);
    }
    return before == null ? "" : after(before);
  }

  /** Returns what follows a text in the message or the readable fields, or an empty string. */
  String after(String before) {
    String text = message.contains(before) ? message : values();
    int at = text.indexOf(before);
    return at < 0 ? "" : text.substring(at + before.length());
  }

  private static String firstWord(String text) {
    // Keep the brackets of an IPv6 address such as [::1]:2380.
    boolean bracket = false;
    for (int at = 0; at < text.length(); at++) {
      char one = text.charAt(at);
      if (one <= ' ' || one > '~' || "\",)\\".indexOf(one) >= 0 || (one == ']' && !bracket)) {
        return text.substring(0, at);
      }
      bracket = one == '[' || (bracket && one != ']');
    }
    return text;
  }

  /** Returns the value of a numeric zap field, or 0 if it is missing or negative. */
  long size(String field) {
    String digits = field(field);
    return digits.isEmpty() || digits.length() > 10 || !digits.chars().allMatch(Character::isDigit)
        ? 0
        : Long.parseLong(digits);
  }

  /** Returns the line's message and its error field, shortened for quoting. */
  String quote() {
    return LogRecord.quote(message, field("error") + field("environment-variable"));
  }

  /** Returns the error in the line, without the request that etcd 3.4 may print before it. */
  String failure() {
    String reason = isZap() ? "" : after(", err is ");
    return LogRecord.withoutTokens(reason.isEmpty() ? quote() : LogRecord.plain(reason));
  }

  /** Returns only the error part of the line, or the whole message if it has no error part. */
  String error() {
    String error = value("error", "(error ");
    return error.isEmpty() ? quote() : LogRecord.plain(error);
  }

  /** Returns the ID that the sender of a request gave, or an empty string if it is not an ID. */
  String sender() {
    LineRule how = Objects.requireNonNull(row).rule();
    String text = record.message();
    int at = how.before() == null ? -1 : text.indexOf(how.before());
    String value = at < 0 ? "" : text.substring(at + Objects.requireNonNull(how.before()).length());
    String id = firstWord(isZap() && how.field() != null ? record.field(how.field()) : value);
    return LogStreams.isId(id) ? id : "";
  }

  /** Returns whether the line's request is a login. Its type stands before any key. */
  boolean isLogin() {
    String request = isZap() ? record.field("request") : record.message();
    int login = Math.max(request.indexOf("authenticate:<"), request.indexOf("authenticate:{"));
    return login >= 0 && request.lastIndexOf("key:", login) < 0;
  }

  /**
   * Returns what the line's slow request read or wrote, or empty if it names no key. The keys are a
   * client's text. They are shown as the load, and state no cause.
   *
   * @param seconds the duration of the request
   */
  Optional<SlowRequestGroup> slowRequest(double seconds) {
    return record.slowRequest(seconds);
  }

  /**
   * Returns the seconds of a step of a trace, or NaN if there is no such step. A step is {@code
   * trace[ID] 'NAME' {FIELDS} (duration: TIME)}, and its fields can have keys.
   *
   * @param name the end of the step's name
   */
  double step(String name) {
    for (String step : JsonText.strings(record.fields(), "steps")) {
      int end = step.indexOf('\'', step.indexOf('\'') + 1);
      int duration = step.lastIndexOf(STEP_DURATION);
      if (duration >= 0 && step.startsWith(name, end - name.length())) {
        return GoDuration.seconds(step.substring(duration + STEP_DURATION.length()));
      }
    }
    return Double.NaN;
  }

  /** Returns whether the line is the trace of a read of one key. */
  boolean tracesOneKey() {
    return ForeignText.isOneKey(record.field("detail"));
  }
}
