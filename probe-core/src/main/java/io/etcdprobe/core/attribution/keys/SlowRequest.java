package io.etcdprobe.core.attribution.keys;

import io.etcdprobe.core.attribution.keys.SlowRequestGroup.Access;
import io.etcdprobe.core.common.text.OneLine;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the line that etcd logs for a slow request. It extracts the keys and the size of the
 * response or written value. For the format, see {@code warnOfExpensiveRequest} and related
 * functions in etcd's server/etcdserver/util.go.
 */
public final class SlowRequest {

  /**
   * The maximum number of bytes to parse. The keys are at the start of a request, so the rest of a
   * huge transaction is skipped.
   */
  private static final int MAX_PARSED_BYTES = 4096;

  /** Matches a field with a string, a number or a nested message. */
  private static final Pattern FIELD =
      Pattern.compile(
          "\\b(?:request_)?(\\w++):(?:\"((?:[^\"\\\\]++|\\\\.)++)\"|(\\d{1,12})\\b|[<{])");

  private SlowRequest() {}

  /**
   * Returns a group that contains only this request, or nothing if the request has no key. If a
   * field occurs more than once, the first value is used.
   *
   * @param request the request in protobuf text format
   * @param response the response in the same format
   * @param seconds the duration of the request
   */
  public static Optional<SlowRequestGroup> parse(String request, String response, double seconds) {
    Map<String, String> texts = new HashMap<>();
    Map<String, Long> numbers = new HashMap<>();
    Set<String> messages = new HashSet<>();
    for (String part : List.of(request, response)) {
      Matcher field = FIELD.matcher(part).region(0, Math.min(part.length(), MAX_PARSED_BYTES));
      while (field.find()) {
        if (field.group(2) != null) {
          texts.putIfAbsent(field.group(1), field.group(2));
        } else if (field.group(3) != null) {
          numbers.putIfAbsent(field.group(1), Long.valueOf(field.group(3)));
        } else {
          messages.add(field.group(1));
        }
      }
    }
    String key = texts.get("key");
    if (key == null) {
      return Optional.empty();
    }
    String end = texts.get("range_end");
    String user = texts.get("username");
    boolean writes = messages.contains("put");
    long found = numbers.getOrDefault("range_response_count", -1L);
    long size =
        writes || found >= 0 ? numbers.getOrDefault(writes ? "value_size" : "size", -1L) : -1;
    Access reading = end == null ? Access.READ : Access.LIST;
    return Optional.of(
        new SlowRequestGroup(
            writes ? Access.WRITE : messages.contains("delete_range") ? Access.DELETION : reading,
            end == null ? KeyName.of(key) : range(key, end),
            user == null ? null : OneLine.brief(user),
            1,
            size < 0 ? 0 : 1,
            size < 0 || writes ? 0 : found,
            Math.max(0, size),
            seconds >= 1 ? 1 : 0));
  }

  /**
   * Describes a key range, as a prefix if possible. In etcd, the range for a prefix ends at the
   * same text with the last byte increased by 1. For example, {@code pods/} ends at {@code pods0}.
   */
  private static String range(String key, String end) {
    int last = end.length() - 1;
    String prefix = end.substring(0, last) + (char) (end.charAt(last) - 1);
    if (!key.startsWith(prefix)) {
      return end.equals("\\000") || end.equals("\\x00")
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
