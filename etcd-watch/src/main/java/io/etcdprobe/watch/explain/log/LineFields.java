package io.etcdprobe.watch.explain.log;

import io.etcdprobe.core.attribution.keys.SlowRequest;
import io.etcdprobe.core.attribution.keys.SlowRequestGroup;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The texts, names and durations in the line that a {@link LineParts} found last. */
final class LineFields {

  private static final int LONGEST_QUOTE = 280;

  /** Of a longer error, the quote keeps this much of the beginning. The reason is at the end. */
  private static final int QUOTED_HEAD = 100;

  /** etcd 3.5 and later log any error at startup with this message, even without discovery. */
  private static final String AT_STARTUP = "discovery failed";

  /** Begins with a rare byte, for a quick search. */
  private static final SearchText SIZE = SearchText.of("ze\":");

  /** Stands in no message. */
  private static final char LAST = '\0';

  private static final SearchText CALLER = SearchText.of("\"caller\":\"");
  private static final SearchText ERROR = SearchText.of("\"error\":\"");
  private static final SearchText REQUEST = SearchText.of("\"request\":\"");
  private static final SearchText READ_ONLY = SearchText.of("read-only ");
  private static final SearchText LOGIN = SearchText.of("authenticate:");
  private static final SearchText RESULT = SearchText.of("\" with result \"");
  private static final SearchText RESPONSE = SearchText.of("\"response\":\"");

  private final LineParts shape;
  private final Map<String, SearchText> texts = new HashMap<>();
  private final Map<String, SearchText> fields = new HashMap<>();

  LineFields(LineParts shape) {
    this.shape = shape;
  }

  /** Whether the message or the fields behind it contain a text. */
  boolean contains(String text) {
    return find(shape.message(), shape.end(), texts.computeIfAbsent(text, SearchText::of)) >= 0;
  }

  /** Whether the line's slow request changes nothing: a read, or a login. */
  boolean readOnly() {
    return find(shape.message(), shape.end(), READ_ONLY) >= 0
        || find(shape.message(), shape.end(), LOGIN) >= 0;
  }

  private int find(int from, int to, SearchText text) {
    return ByteSearch.find(shape.bytes(), from, to, text);
  }

  /**
   * A duration in seconds, NaN if there is none.
   *
   * @param field the name of zap's field
   * @param before the text in front of it in capnslog's message; null if that has none
   */
  double seconds(String field, @Nullable String before) {
    byte[] bytes = shape.bytes();
    int from = shape.json() ? value(field) : after(before);
    int to = from;
    while (from >= 0
        && to < shape.end()
        && (bytes[to] <= '9'
            ? bytes[to] >= '0' || bytes[to] == '.' || bytes[to] < 0
            : bytes[to] >= 'a')) {
      to++;
    }
    return from < 0 ? Double.NaN : GoDuration.seconds(bytes, from, to);
  }

  /**
   * A name, an address or an identifier; empty if there is none.
   *
   * @param field the name of zap's field; null if it is in the message
   * @param before the text in front of it in the message; null if that has none
   */
  String word(@Nullable String field, @Nullable String before) {
    int from = shape.json() && field != null ? value(field) : after(before);
    if (from < 0) {
      return "";
    }
    byte[] bytes = shape.bytes();
    int to = from;
    boolean bracket = false;
    while (to < shape.end() && (isPart(bytes[to]) || (bracket && bytes[to] == ']'))) {
      // An address such as [::1]:2380.
      bracket = bytes[to] == '[' || (bracket && bytes[to] != ']');
      to++;
    }
    return ByteSearch.text(bytes, from, to);
  }

  /** Returns the digits of a numeric JSON field; empty if the line has no such field. */
  String digits(String field) {
    return word(field, null).replaceFirst("\\D.*", "");
  }

  /** The sum of {@code request size} and {@code response size}, in bytes. -1 counts as 0. */
  long sizes() {
    byte[] bytes = shape.bytes();
    int end = shape.end();
    long sum = 0;
    for (int at = find(shape.messageEnd(), end, SIZE); at >= 0; at = find(at, end, SIZE)) {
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

  /** The word behind the last place of a text in the message; empty if there is none. */
  String lastWord(String before) {
    SearchText wanted = texts.computeIfAbsent(before, SearchText::of);
    int last = -1;
    for (int at = find(shape.message(), shape.messageEnd(), wanted);
        at >= 0;
        at = find(at + 1, shape.messageEnd(), wanted)) {
      last = at + wanted.length();
    }
    int to = Math.max(0, last);
    while (to < shape.messageEnd() && isPart(shape.bytes()[to]) && shape.bytes()[to] != ':') {
      to++;
    }
    return last < 0 ? "" : ByteSearch.text(shape.bytes(), last, to);
  }

  /** Whether a byte may be part of a word. */
  private static boolean isPart(byte one) {
    return one > ' ' && one != '"' && one != ',' && one != ')' && one != ']' && one != '\\';
  }

  /** Index behind a text in the message or the fields; -1 without it. */
  private int after(@Nullable String text) {
    if (text == null) {
      return -1;
    }
    SearchText wanted = texts.computeIfAbsent(text, SearchText::of);
    int at = find(shape.message(), shape.end(), wanted);
    return at < 0 ? -1 : at + wanted.length();
  }

  /** Index of the value of a field, behind its quotation mark; -1 if there is none. */
  private int value(String name) {
    SearchText wanted = fields.computeIfAbsent(name, field -> SearchText.of("\"" + field + "\":"));
    int at = find(shape.messageEnd(), shape.end(), wanted);
    if (at < 0) {
      // Others may have put the fields into another order.
      at = find(shape.time(), shape.message(), wanted);
    }
    if (at < 0) {
      return -1;
    }
    byte[] bytes = shape.bytes();
    at += wanted.length();
    // Of several texts the first one.
    while (at < shape.end() && (bytes[at] == ' ' || bytes[at] == '[')) {
      at++;
    }
    return at < shape.end() && bytes[at] == '"' ? at + 1 : at;
  }

  /** What the line states: its message and the error in its fields, shortened. */
  String quote() {
    String message = ByteSearch.text(shape.bytes(), shape.message(), shape.messageEnd());
    String error = shape.json() ? field(ERROR) : "";
    if (error.isEmpty()) {
      return plain(message);
    }
    return plain(message.equals(AT_STARTUP) ? error : message + ": " + error);
  }

  /** Messages of raft begin with the member's identifier. Empty for any other message. */
  String raftId() {
    byte[] bytes = shape.bytes();
    int from = shape.message();
    int end = from;
    while (end < shape.messageEnd() && ByteSearch.hex(bytes[end])) {
      end++;
    }
    boolean id = end > from && end - from <= 16 && end < shape.messageEnd() && bytes[end] == ' ';
    return id ? ByteSearch.text(bytes, from, end) : "";
  }

  /** The error that the line states. In etcd 3.4 it may stand behind a long request. */
  String failure() {
    String reason = shape.json() ? "" : between(", err is ", LAST);
    return reason.isEmpty() ? quote() : plain(reason);
  }

  /**
   * What the line's slow request did; empty if it names no key.
   *
   * @param seconds how long it took
   */
  Optional<SlowRequestGroup> slowRequest(double seconds) {
    SlowRequest request = new SlowRequest(shape.bytes());
    if (shape.json()) {
      read(request, REQUEST);
      read(request, RESPONSE);
    } else {
      int response = find(shape.message(), shape.messageEnd(), RESULT);
      if (response >= 0) {
        request.read(shape.message(), response);
        request.read(response, shape.messageEnd());
      }
    }
    return request.group(seconds);
  }

  private void read(SlowRequest request, SearchText field) {
    int at = find(shape.messageEnd(), shape.end(), field);
    if (at >= 0) {
      request.read(at + field.length(), shape.end());
    }
  }

  /**
   * Returns an error as it is quoted: without escapes, and with the middle of a long one left out.
   */
  static String plain(String text) {
    String plain = text.replace("\\\"", "'").replace("\\t", " ").replace("\\n", " ").strip();
    int members = plain.indexOf("{ClusterID:");
    int after = members < 0 ? -1 : plain.lastIndexOf("]}: ");
    if (after > members) {
      // "error validating peerURLs" lists all members before its reason.
      plain = plain.substring(0, members) + "{...}" + plain.substring(after + 2);
    }
    return plain.length() <= LONGEST_QUOTE
        ? plain
        : plain.substring(0, QUOTED_HEAD)
            + "..."
            + plain.substring(plain.length() - (LONGEST_QUOTE - QUOTED_HEAD));
  }

  /** The error that the line names, without its message; the whole message if it names none. */
  String error() {
    String error = shape.json() ? field(ERROR) : between("(error ", LAST);
    int names = error.indexOf(", ServerName");
    String all = names < 0 ? error : error.substring(0, names);
    return all.isEmpty() ? quote() : plain(all);
  }

  /** The value of a text field of zap's; empty without one. */
  String field(String name) {
    return field(SearchText.of("\"" + name + "\":\""));
  }

  private String field(SearchText begin) {
    int at = ByteSearch.find(shape.bytes(), shape.messageEnd(), shape.end(), begin);
    if (at < 0) {
      return "";
    }
    int from = at + begin.length();
    int to = from;
    while (to < shape.end() && shape.bytes()[to] != '"') {
      to += shape.bytes()[to] == '\\' ? 2 : 1;
    }
    return ByteSearch.text(shape.bytes(), from, Math.min(to, shape.end()));
  }

  /** What stands in the message between a text and a character, or its end; empty if nothing. */
  String between(String before, char after) {
    SearchText begin = SearchText.of(before);
    int at = ByteSearch.find(shape.bytes(), shape.message(), shape.messageEnd(), begin);
    if (at < 0) {
      return "";
    }
    int from = at + begin.length();
    int to = ByteSearch.find(shape.bytes(), from, shape.messageEnd(), (byte) after);
    return ByteSearch.text(shape.bytes(), from, to < 0 ? shape.messageEnd() : to);
  }

  /**
   * The line's origin: the folder of zap's caller, or capnslog's package. Empty if it does not have
   * one.
   */
  String writer() {
    byte[] bytes = shape.bytes();
    if (shape.json()) {
      if (bytes[shape.message() - 1] == '\t') {
        return console();
      }
      int before = ByteSearch.find(bytes, shape.time(), shape.message(), CALLER);
      int at = before < 0 ? find(shape.messageEnd(), shape.end(), CALLER) : before;
      int from = at + CALLER.length();
      int to = at < 0 ? -1 : ByteSearch.find(bytes, from, shape.end(), (byte) '/');
      return to < 0 ? "" : ByteSearch.text(bytes, from, to);
    }
    int to = shape.message() - 2;
    int from = to;
    while (from > shape.time() && bytes[from - 1] != ' ') {
      from--;
    }
    return from < to ? ByteSearch.text(bytes, from, to) : "";
  }

  /** The folder of the file that stands before the message: {@code wal/wal.go:1}. */
  private String console() {
    int end = shape.message() - 1;
    int from = end;
    while (from > shape.time() && shape.bytes()[from - 1] != '\t') {
      from--;
    }
    int to = ByteSearch.find(shape.bytes(), from, end, (byte) '/');
    return to < 0 ? "" : ByteSearch.text(shape.bytes(), from, to);
  }
}
