package io.etcdprobe.logs.catalog;

import io.etcdprobe.core.finding.Cause;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code messages.txt} that describes a message of etcd. The header of that file explains
 * the columns.
 *
 * @param parts the fixed parts of the message. Any text can stand between them
 * @param condition words that the line must also contain; empty for none
 * @param cause the cause that the message states; null if it states none
 * @param rule how to take an event or a member's name from the line
 * @param onlyEtcd whether no other program writes these words
 * @param foreign the part of the line that a client wrote
 * @param fields the zap fields that etcd wrote itself. No other field is matched or quoted
 */
public record LogMessage(
    Kind kind,
    List<String> parts,
    String condition,
    String meaning,
    @Nullable Cause cause,
    LineRule rule,
    boolean onlyEtcd,
    Foreign foreign,
    List<String> fields) {

  /** The fields that every row reads, unless a client can write its error. */
  public static final List<String> COMMON_FIELDS =
      List.of("error", "environment-variable", "local-member-id", "cluster-id", "logger");

  /** A start of this many characters identifies a message. */
  private static final int DISTINCT_START = 16;

  /** The part of a line that a client wrote. */
  public enum Foreign {
    NONE,
    /** What the message has in quotes, such as a request. */
    QUOTED,
    /** Every part of the message that varies, and the error. */
    ALL
  }

  /** What a message proves by itself. */
  public enum Kind {
    HARMLESS,
    /** A client's mistake. */
    CLIENT,
    /** Normal for a moment during planned work, but trouble if it keeps coming. */
    SYMPTOM,
    /** An administrator's operation was refused. */
    REFUSED,
    RISK,
    HARM,
    /** etcd exits after it. */
    EXIT;

    /** Returns whether one such line is a result. */
    public boolean serious() {
      return this == REFUSED || this == RISK || this == HARM || this == EXIT;
    }
  }

  public LogMessage {
    parts = List.copyOf(parts);
    fields = List.copyOf(fields);
  }

  /** Returns a message of this row without the part that a client wrote. */
  public String ownPart(String message) {
    return switch (foreign) {
      case NONE -> message;
      case QUOTED -> ForeignText.withoutQuoted(message);
      case ALL -> text();
    };
  }

  /** Returns the message with {@code *} for each part that varies, so it has no user's data. */
  public String text() {
    return String.join("*", parts.getLast().isEmpty() ? parts.subList(0, parts.size() - 1) : parts)
        + (condition.isEmpty() ? "" : " (" + condition + ")");
  }

  /** Returns this general row for a line that also has a row of its own. */
  LogMessage within(LogMessage own) {
    return new LogMessage(
        kind, parts, condition, meaning, cause, rule, onlyEtcd, own.foreign, own.fields);
  }

  /** Returns whether a line with this message needs more than its class to be understood. */
  public boolean hasReader() {
    return rule.reader() != LineRule.Reader.NONE;
  }

  /** Returns whether the message shows that its line is from etcd, without a level or a package. */
  public boolean identifiesEtcd() {
    return hasReader() && !general();
  }

  /** Returns whether the row is about an error in any message. */
  public boolean general() {
    return parts.getFirst().isEmpty() && !condition.isEmpty();
  }

  /** Returns whether this row describes a whole message, and not only its start. */
  public boolean describes(String message) {
    return condition.isEmpty() && matches(message, _ -> "") && message.endsWith(parts.getLast());
  }

  /**
   * Returns whether a line starts like this message, and meets the condition.
   *
   * @param field returns the value of a zap field, or an empty string
   */
  boolean matches(String whole, UnaryOperator<String> field) {
    if (!whole.startsWith(parts.getFirst())) {
      return false;
    }
    String message = foreign == Foreign.QUOTED ? ownPart(whole) : whole;
    // A client's text can be cut off or scrubbed, together with the words after it.
    boolean byStart = foreign == Foreign.ALL && parts.getFirst().length() >= DISTINCT_START;
    int at = 0;
    for (String part : byStart ? List.<String>of() : parts) {
      at = message.indexOf(part, at);
      if (at < 0) {
        return false;
      }
      at += part.length();
    }
    return condition.isEmpty()
        || message.contains(condition)
        || fields.stream().anyMatch(name -> field.apply(name).contains(condition));
  }

  /** Returns the number of fixed characters. Of two rows that match, the longer one applies. */
  int length() {
    int length = condition.length();
    for (String part : parts) {
      length += part.length();
    }
    return length;
  }
}
