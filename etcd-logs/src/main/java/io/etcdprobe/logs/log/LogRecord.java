package io.etcdprobe.logs.log;

import io.etcdprobe.core.attribution.keys.SlowRequest;
import io.etcdprobe.core.attribution.keys.SlowRequestGroup;
import io.etcdprobe.logs.catalog.ForeignText;
import io.etcdprobe.logs.catalog.LogMessage;
import io.etcdprobe.logs.catalog.MessageCatalog;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One decoded log line, including any text that a client wrote. Conclusions must come from its
 * {@link OwnText}. {@link LogStreams} decides which member wrote it.
 *
 * @param origin what the prefix or the JSON wrapper says about the writer
 * @param time the line's time; null if it is invalid or the format is not etcd's
 * @param goPackage the Go package that logged the line; empty if the line does not name it
 * @param message the message, or the whole unwrapped line if the format is not etcd's
 * @param fields zap's JSON object; empty in other formats
 */
record LogRecord(
    Format format,
    Origin origin,
    @Nullable Timestamp time,
    Level level,
    String goPackage,
    String message,
    String fields) {

  /** Matches a login token. Both the simple kind and a JWT have a dot inside. */
  private static final Pattern TOKEN = Pattern.compile("(token:? )[\\w-]+\\.[\\w.-]+");

  private static final int LONGEST_QUOTE = 280;

  /**
   * The number of characters kept from the start of a long error when it is shortened. The end of
   * the error is kept too, because it gives the reason.
   */
  private static final int QUOTED_HEAD = 100;

  /**
   * etcd 3.5 and later use this message for every startup error, even if cluster discovery is not
   * in use.
   */
  private static final String AT_STARTUP = "discovery failed";

  /** The format of a line, without its prefix or wrapper. */
  enum Format {
    /** zap's JSON or console format, which has named fields. */
    ZAP,
    /** The capnslog format of etcd 3.4 and earlier. */
    CAPNSLOG,
    /** A message that etcd 3.4 sent directly to journald or syslog, which has no level. */
    JOURNAL,
    /** A JSON line of etcd-probe itself. */
    PROBE,
    /** Any other line, such as one from the kernel, systemd or an etcd client. */
    OTHER
  }

  /** The level of a line. */
  enum Level {
    UNKNOWN,
    INFO,
    NOTICE,
    WARNING,
    ERROR,
    /** Panic, fatal or critical, which means that the process exited. */
    FATAL;

    /** Returns the level whose name starts at an index. Debug counts as info. */
    static Level at(String text, int index) {
      return switch (index < text.length() ? Character.toLowerCase(text.charAt(index)) : ' ') {
        case 'n' -> NOTICE;
        case 'w' -> WARNING;
        case 'e' -> ERROR;
        case 'f', 'p', 'c' -> FATAL;
        default -> INFO;
      };
    }

    boolean isError() {
      return this == ERROR || this == FATAL;
    }
  }

  /**
   * What another tool added to a line. Each part is empty if unknown.
   *
   * @param member the pod, host or container
   * @param program the syslog program name
   * @param prefix the text before the line
   */
  record Origin(String member, String program, String prefix) {}

  /** Returns a record that is not in one of etcd's formats. */
  static LogRecord of(Format format, String member, String line) {
    return new LogRecord(format, new Origin(member, "", ""), null, Level.UNKNOWN, "", line, "");
  }

  /** Returns this line of another program without the text that its caller wrote. */
  LogRecord withoutCaller() {
    return new LogRecord(
        format, origin, time, level, goPackage, ForeignText.withoutCaller(message), fields);
  }

  /** Returns the value of a zap field, or an empty string if the field is missing. */
  String field(String name) {
    return JsonText.field(fields, name);
  }

  /** Removes the JSON escapes of quotation marks from the message or a field. */
  String unescaped(String text) {
    return format == Format.ZAP ? text.replace("\\\"", "\"") : text;
  }

  /** Returns the member ID that starts a Raft message, or an empty string for any other message. */
  String raftId() {
    int end = 0;
    while (end < message.length() && "0123456789abcdef".indexOf(message.charAt(end)) >= 0) {
      end++;
    }
    return end <= 16 && message.startsWith(" ", end) ? message.substring(0, end) : "";
  }

  /** Returns whether the message is a known message of etcd, or a message of its Raft library. */
  boolean isRecognized() {
    return MessageCatalog.identifiesEtcd(message) || raftId().length() >= LogStreams.ID_DIGITS;
  }

  /** Returns the catalog's row for the message, or null if there is none. */
  @Nullable LogMessage known() {
    return MessageCatalog.find(message, this::field, level != Level.INFO && level != Level.NOTICE);
  }

  /** Returns whether anything in the line that looks like more entries may be a client's text. */
  boolean mayQuoteEntries() {
    LogMessage row = known();
    return switch (format) {
      case OTHER -> !ForeignText.withoutCaller(message).equals(message);
      // A value cannot have this text unescaped.
      case ZAP -> row != null && fields.indexOf("\"msg\"") == fields.lastIndexOf("\"msg\"");
      case CAPNSLOG ->
          goPackage.equals("auth") || (row != null && row.foreign() != LogMessage.Foreign.NONE);
      case JOURNAL -> true;
      case PROBE -> false;
    };
  }

  /** Returns false if the line is known to end too early. */
  boolean isComplete() {
    return format == Format.ZAP
        ? fields.stripTrailing().endsWith("}")
        : !message.contains("request \"") || message.contains(" to execute");
  }

  /**
   * Returns the whole line for display, in printable ASCII. It can have any text that a client
   * chose.
   */
  String sample() {
    String name = field("server-name");
    String text = quote(message, field("error") + (name.isEmpty() ? "" : ", server name " + name));
    return withoutTokens(text).replaceAll("[^ -~]", "?");
  }

  /** Joins a message and its error, and shortens them for quoting. */
  static String quote(String message, String error) {
    if (error.isEmpty()) {
      return plain(message);
    }
    return plain(message.equals(AT_STARTUP) ? error : message + ": " + error);
  }

  static String withoutTokens(String text) {
    return TOKEN.matcher(text).replaceAll("$1*");
  }

  /**
   * Returns what the line's slow request read or wrote, or empty if it names no key.
   *
   * @param seconds the duration of the request
   */
  Optional<SlowRequestGroup> slowRequest(double seconds) {
    int result = message.indexOf("\" with result \"");
    List<String> parts =
        format == Format.ZAP || result < 0
            ? List.of(field("request"), field("response"))
            : List.of(message.substring(0, result), message.substring(result));
    return SlowRequest.parse(request(parts.getFirst()), request(parts.getLast()), seconds);
  }

  private static String request(String text) {
    return text.contains(":\\\"") ? text.replace("\\\"", "\"").replace("\\\\", "\\") : text;
  }

  /**
   * Prepares an error message to be shown to the user. Removes escape sequences, and cuts out the
   * middle if the text is long.
   */
  static String plain(String text) {
    String plain = text.replace("\\\"", "'").replace("\\t", " ").replace("\\n", " ").strip();
    int members = plain.indexOf("{ClusterID:");
    int after = members < 0 ? -1 : plain.lastIndexOf("]}: ");
    if (after > members) {
      // The error "error validating peerURLs" lists all members before it gives the reason, so drop
      // that list.
      plain = plain.substring(0, members) + "{...}" + plain.substring(after + 2);
    }
    return plain.length() <= LONGEST_QUOTE
        ? plain
        : plain.substring(0, QUOTED_HEAD)
            + "..."
            + plain.substring(plain.length() - (LONGEST_QUOTE - QUOTED_HEAD));
  }
}
