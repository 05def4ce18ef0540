package io.etcdprobe.watch.explain.log;

import io.etcdprobe.core.attribution.keys.SlowRequest;
import io.etcdprobe.core.attribution.keys.SlowRequestGroup;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Extracts text, names and durations from a log line. It always works on the line that its {@link
 * LineParts} parsed most recently.
 */
final class LineFields {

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

  /**
   * Finds a JSON field whose name ends in "size". The search text starts at the "z", because
   * searching for a rare letter is faster.
   */
  private static final SearchText SIZE = SearchText.of("ze\":");

  /**
   * Pass this character to {@link #between} to read to the end of the message. It appears in no
   * message.
   */
  private static final char LAST = '\0';

  private static final SearchText CALLER = SearchText.of("\"caller\":\"");
  private static final SearchText ERROR = SearchText.of("\"error\":\"");
  private static final SearchText REQUEST = SearchText.of("\"request\":\"");
  private static final SearchText READ_ONLY = SearchText.of("read-only ");
  private static final SearchText LOGIN = SearchText.of("authenticate:");
  private static final SearchText RESULT = SearchText.of("\" with result \"");
  private static final SearchText RESPONSE = SearchText.of("\"response\":\"");

  private final LineParts parts;
  private final Map<String, SearchText> texts = new HashMap<>();
  private final Map<String, SearchText> fields = new HashMap<>();

  LineFields(LineParts parts) {
    this.parts = parts;
  }

  /** Returns whether the message or the fields after it contain the text. */
  boolean contains(String text) {
    return find(parts.message(), parts.end(), texts.computeIfAbsent(text, SearchText::of)) >= 0;
  }

  /** Returns whether the slow request in this line is a read or a login, which changes no data. */
  boolean readOnly() {
    return find(parts.message(), parts.end(), READ_ONLY) >= 0
        || find(parts.message(), parts.end(), LOGIN) >= 0;
  }

  private int find(int from, int to, SearchText text) {
    return ByteSearch.find(parts.bytes(), from, to, text);
  }

  /**
   * Returns a duration in seconds, or NaN if there is none.
   *
   * @param field the name of the zap field
   * @param before the text that precedes the value in a capnslog message; null if capnslog does not
   *     log it
   */
  double seconds(String field, @Nullable String before) {
    byte[] bytes = parts.bytes();
    int from = parts.json() ? value(field) : after(before);
    int to = from;
    while (from >= 0
        && to < parts.end()
        && (bytes[to] <= '9'
            ? bytes[to] >= '0' || bytes[to] == '.' || bytes[to] < 0
            : bytes[to] >= 'a')) {
      to++;
    }
    return from < 0 ? Double.NaN : GoDuration.seconds(bytes, from, to);
  }

  /**
   * Returns a name, address or ID from the line, or an empty string if there is none.
   *
   * @param field the name of the zap field; null if the value is in the message
   * @param before the text that precedes the value in the message; null if the message does not
   *     contain it
   */
  String word(@Nullable String field, @Nullable String before) {
    int from = parts.json() && field != null ? value(field) : after(before);
    if (from < 0) {
      return "";
    }
    byte[] bytes = parts.bytes();
    int to = from;
    boolean bracket = false;
    while (to < parts.end() && (isPart(bytes[to]) || (bracket && bytes[to] == ']'))) {
      // Keep the brackets of an IPv6 address such as [::1]:2380.
      bracket = bytes[to] == '[' || (bracket && bytes[to] != ']');
      to++;
    }
    return ByteSearch.text(bytes, from, to);
  }

  /** Returns the digits of a numeric JSON field; empty if the line has no such field. */
  String digits(String field) {
    return word(field, null).replaceFirst("\\D.*", "");
  }

  /**
   * Returns the sum of {@code request size} and {@code response size}, in bytes. A size of -1
   * counts as 0.
   */
  long sizes() {
    byte[] bytes = parts.bytes();
    int end = parts.end();
    long sum = 0;
    for (int at = find(parts.messageEnd(), end, SIZE); at >= 0; at = find(at, end, SIZE)) {
      at += SIZE.length();
      long size = 0;
      while (at < end && (ByteSearch.digit(bytes[at]) || bytes[at] == ' ' || bytes[at] == '"')) {
        size = bytes[at] < '0' ? size : Math.min(Integer.MAX_VALUE, 10 * size + bytes[at] - '0');
        at++;
      }
      sum += size;
    }
    return sum;
  }

  /**
   * Returns the word that follows the last occurrence of {@code before} in the message, or an empty
   * string if there is none.
   */
  String lastWord(String before) {
    SearchText wanted = texts.computeIfAbsent(before, SearchText::of);
    int last = -1;
    for (int at = find(parts.message(), parts.messageEnd(), wanted);
        at >= 0;
        at = find(at + 1, parts.messageEnd(), wanted)) {
      last = at + wanted.length();
    }
    int to = Math.max(0, last);
    while (to < parts.messageEnd() && isPart(parts.bytes()[to]) && parts.bytes()[to] != ':') {
      to++;
    }
    return last < 0 ? "" : ByteSearch.text(parts.bytes(), last, to);
  }

  /** Returns whether a byte can be part of a word. */
  private static boolean isPart(byte one) {
    return one > ' ' && one != '"' && one != ',' && one != ')' && one != ']' && one != '\\';
  }

  /** Returns the index after a text in the message or the fields, or -1 if it is not found. */
  private int after(@Nullable String text) {
    if (text == null) {
      return -1;
    }
    SearchText wanted = texts.computeIfAbsent(text, SearchText::of);
    int at = find(parts.message(), parts.end(), wanted);
    return at < 0 ? -1 : at + wanted.length();
  }

  /**
   * Returns the index of a field's value, after any opening quote, or -1 if the field is missing.
   */
  private int value(String name) {
    SearchText wanted = fields.computeIfAbsent(name, field -> SearchText.of("\"" + field + "\":"));
    int at = find(parts.messageEnd(), parts.end(), wanted);
    if (at < 0) {
      // Other tools may have reordered the fields.
      at = find(parts.time(), parts.message(), wanted);
    }
    if (at < 0) {
      return -1;
    }
    byte[] bytes = parts.bytes();
    at += wanted.length();
    // If the value is an array, use its first element.
    while (at < parts.end() && (bytes[at] == ' ' || bytes[at] == '[')) {
      at++;
    }
    return at < parts.end() && bytes[at] == '"' ? at + 1 : at;
  }

  /** Returns the line's message and its error field, shortened for quoting. */
  String quote() {
    String message = ByteSearch.text(parts.bytes(), parts.message(), parts.messageEnd());
    String error = parts.json() ? field(ERROR) : "";
    if (error.isEmpty()) {
      return plain(message);
    }
    return plain(message.equals(AT_STARTUP) ? error : message + ": " + error);
  }

  /** Returns the member ID that starts a Raft message, or an empty string for any other message. */
  String raftId() {
    byte[] bytes = parts.bytes();
    int from = parts.message();
    int end = from;
    while (end < parts.messageEnd() && ByteSearch.hex(bytes[end])) {
      end++;
    }
    boolean id = end > from && end - from <= 16 && end < parts.messageEnd() && bytes[end] == ' ';
    return id ? ByteSearch.text(bytes, from, end) : "";
  }

  /**
   * Returns the error in the line. etcd 3.4 may print a long request before the error, and that
   * request is skipped.
   */
  String failure() {
    String reason = parts.json() ? "" : between(", err is ", LAST);
    return reason.isEmpty() ? quote() : plain(reason);
  }

  /**
   * Returns what the line's slow request read or wrote, or empty if it names no key.
   *
   * @param seconds the duration of the request
   */
  Optional<SlowRequestGroup> slowRequest(double seconds) {
    SlowRequest request = new SlowRequest(parts.bytes());
    if (parts.json()) {
      read(request, REQUEST);
      read(request, RESPONSE);
    } else {
      int response = find(parts.message(), parts.messageEnd(), RESULT);
      if (response >= 0) {
        request.read(parts.message(), response);
        request.read(response, parts.messageEnd());
      }
    }
    return request.group(seconds);
  }

  private void read(SlowRequest request, SearchText field) {
    int at = find(parts.messageEnd(), parts.end(), field);
    if (at >= 0) {
      request.read(at + field.length(), parts.end());
    }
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

  /** Returns only the error part of the line, or the whole message if it has no error part. */
  String error() {
    String error = parts.json() ? field(ERROR) : between("(error ", LAST);
    int names = error.indexOf(", ServerName");
    String all = names < 0 ? error : error.substring(0, names);
    return all.isEmpty() ? quote() : plain(all);
  }

  /** Returns whether the text is in the message or in the fields between the time and it. */
  boolean lineContains(SearchText text) {
    return ByteSearch.find(parts.bytes(), parts.time(), parts.messageEnd(), text) >= 0;
  }

  /** Returns the value of a zap string field, or an empty string if the field is missing. */
  String field(String name) {
    return field(SearchText.of("\"" + name + "\":\""));
  }

  private String field(SearchText begin) {
    int at = ByteSearch.find(parts.bytes(), parts.messageEnd(), parts.end(), begin);
    if (at < 0) {
      return "";
    }
    int from = at + begin.length();
    int to = from;
    while (to < parts.end() && parts.bytes()[to] != '"') {
      to += parts.bytes()[to] == '\\' ? 2 : 1;
    }
    return ByteSearch.text(parts.bytes(), from, Math.min(to, parts.end()));
  }

  /**
   * Returns the message text that follows {@code before}, up to the character {@code after} or the
   * end of the message. Returns an empty string if {@code before} is not found.
   */
  String between(String before, char after) {
    SearchText begin = SearchText.of(before);
    int at = ByteSearch.find(parts.bytes(), parts.message(), parts.messageEnd(), begin);
    if (at < 0) {
      return "";
    }
    int from = at + begin.length();
    int to = ByteSearch.find(parts.bytes(), from, parts.messageEnd(), (byte) after);
    return ByteSearch.text(parts.bytes(), from, to < 0 ? parts.messageEnd() : to);
  }

  /**
   * Returns the Go package that logged the line, or an empty string if the line does not name it.
   * For zap, this is the directory in the {@code caller} field. Capnslog logs the package name
   * itself.
   */
  String writer() {
    byte[] bytes = parts.bytes();
    if (parts.json()) {
      if (bytes[parts.message() - 1] == '\t') {
        return console();
      }
      int before = ByteSearch.find(bytes, parts.time(), parts.message(), CALLER);
      int at = before < 0 ? find(parts.messageEnd(), parts.end(), CALLER) : before;
      int from = at + CALLER.length();
      int to = at < 0 ? -1 : ByteSearch.find(bytes, from, parts.end(), (byte) '/');
      return to < 0 ? "" : ByteSearch.text(bytes, from, to);
    }
    int to = parts.message() - 2;
    int from = to;
    while (from > parts.time() && bytes[from - 1] != ' ') {
      from--;
    }
    return from < to ? ByteSearch.text(bytes, from, to) : "";
  }

  /**
   * Returns the source directory from a line in zap's console format. The source location comes
   * just before the message. For {@code wal/wal.go:1}, the result is {@code wal}.
   */
  private String console() {
    int end = parts.message() - 1;
    int from = end;
    while (from > parts.time() && parts.bytes()[from - 1] != '\t') {
      from--;
    }
    int to = ByteSearch.find(parts.bytes(), from, end, (byte) '/');
    return to < 0 ? "" : ByteSearch.text(parts.bytes(), from, to);
  }
}
