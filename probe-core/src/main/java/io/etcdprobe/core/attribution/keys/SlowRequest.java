package io.etcdprobe.core.attribution.keys;

import io.etcdprobe.core.attribution.keys.SlowRequestGroup.Access;
import io.etcdprobe.core.common.text.OneLine;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a member logs of a request that took too long (etcd: server/etcdserver/util.go, {@code
 * warnOfExpensiveRequest} and others): the keys and the size of the answer or of the value.
 */
public final class SlowRequest {

  /** The request's beginning has its keys. A transaction of thousands is not read to its end. */
  private static final int LONGEST = 4096;

  /** No size has more digits. */
  private static final int DIGITS = 12;

  private final byte[] line;
  private @Nullable String key;
  private @Nullable String rangeEnd;
  private @Nullable String user;
  private boolean writes;
  private boolean deletes;
  private long valueBytes = -1;
  private long found = -1;
  private long answerBytes = -1;

  /** Begins a request that is in this line of a log. The line must not change meanwhile. */
  public SlowRequest(byte[] line) {
    this.line = line;
  }

  /**
   * Reads the request or the response, in protobuf's text format, with or without the escapes of a
   * string around it. Of fields with the same name the first counts. A long log has millions of
   * these lines, so this is one pass over the bytes.
   *
   * @param from index of its first byte
   * @param end index behind it, or behind the JSON that it is a field of
   */
  public void read(int from, int end) {
    byte[] bytes = line;
    int to = Math.min(end, from + LONGEST);
    for (int at = from + 1; at < to - 1; at++) {
      if (bytes[at] == ':') {
        if (bytes[at - 1] == '"') {
          return; // the next field of JSON
        }
        if (bytes[at + 1] == '"') {
          at = text(at, 1, to);
        } else if (bytes[at + 1] == '\\' && at + 2 < to && bytes[at + 2] == '"') {
          at = text(at, 2, to);
        } else {
          other(at, to);
        }
      }
    }
  }

  /**
   * What the request did; empty if it names no key.
   *
   * @param seconds how long it took
   */
  public Optional<SlowRequestGroup> group(double seconds) {
    if (key == null) {
      return Optional.empty();
    }
    Access reading = rangeEnd == null ? Access.READ : Access.LIST;
    long size = writes ? valueBytes : found < 0 ? -1 : answerBytes;
    return Optional.of(
        new SlowRequestGroup(
            writes ? Access.WRITE : deletes ? Access.DELETION : reading,
            rangeEnd == null ? KeyName.of(key) : range(key, rangeEnd),
            user == null ? null : OneLine.brief(user),
            1,
            size < 0 ? 0 : 1,
            size < 0 || writes ? 0 : found,
            Math.max(0, size),
            seconds >= 1 ? 1 : 0));
  }

  /**
   * Reads a field with a text, and returns the index of its closing quotation mark.
   *
   * @param width bytes of a quotation mark or a backslash: 2 if they are escaped, else 1
   */
  private int text(int colon, int width, int to) {
    byte[] bytes = line;
    int from = colon + 1 + width;
    int at = from;
    int escapes = 0;
    for (; at < to; at++) {
      if (bytes[at] == '\\') {
        escapes++;
      } else if (bytes[at] == '"' && backslashesBefore(at) / width % 2 == 0) {
        break;
      }
    }
    int end = at + 1 - width;
    if (at < to && end > from) {
      boolean escaped = width == 2 && escapes > 1;
      if (key == null && named(colon, "key")) {
        key = value(from, end, escaped);
      } else if (rangeEnd == null && named(colon, "range_end")) {
        rangeEnd = value(from, end, escaped);
      } else if (user == null && named(colon, "username")) {
        user = value(from, end, escaped);
      }
    }
    return at;
  }

  private int backslashesBefore(int at) {
    int count = 0;
    while (line[at - count - 1] == '\\') {
      count++;
    }
    return count;
  }

  private String value(int from, int to, boolean escaped) {
    String text = new String(line, from, to - from, StandardCharsets.UTF_8);
    return escaped ? text.replace("\\\"", "\"").replace("\\\\", "\\") : text;
  }

  /** Reads a field with a number, or the beginning of one with further fields. */
  private void other(int colon, int to) {
    if (line[colon - 1] == 't') {
      writes |= named(colon, "put");
      found = found < 0 && named(colon, "response_count") ? number(colon + 1, to) : found;
    } else if (line[colon - 1] == 'e') {
      if (!named(colon, "size")) {
        deletes |= named(colon, "delete_range");
      } else if (named(colon, "value_size")) {
        valueBytes = valueBytes < 0 ? number(colon + 1, to) : valueBytes;
      } else {
        answerBytes = answerBytes < 0 ? number(colon + 1, to) : answerBytes;
      }
    }
  }

  /** Whether the name before a colon ends so. A transaction has {@code request_} before some. */
  private boolean named(int colon, String name) {
    int from = colon - name.length();
    for (int at = from; at < colon; at++) {
      if (at < 0 || line[at] != name.charAt(at - from)) {
        return false;
      }
    }
    return true;
  }

  /** The number that begins here; -1 without one. */
  private long number(int from, int to) {
    long number = 0;
    int at = from;
    for (; at < to && line[at] >= '0' && line[at] <= '9'; at++) {
      number = number * 10 + line[at] - '0';
    }
    return at > from && at - from <= DIGITS ? number : -1;
  }

  /** A range is all keys with a prefix if its end is that prefix with the last byte raised. */
  private static String range(String key, String end) {
    int last = end.length() - 1;
    String prefix = end.substring(0, last) + (char) (end.charAt(last) - 1);
    if (!key.startsWith(prefix)) {
      return end.equals("\\000")
          ? "all keys from " + KeyName.of(key)
          : KeyName.of(key) + " and others";
    }
    String name = KeyName.of(prefix);
    if (name.endsWith(KeyName.ALL)) {
      return name;
    }
    return name.endsWith("/") ? name + "*" : name + "...";
  }
}
