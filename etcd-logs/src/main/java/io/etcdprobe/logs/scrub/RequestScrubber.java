package io.etcdprobe.logs.scrub;

import java.util.HashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reduces a logged request or response to its operations, numbers and resource types. The input is
 * in protobuf text format (etcdserverpb/raft_internal_stringer.go). Not thread-safe.
 */
final class RequestScrubber {

  /** Matches the content of a quoted string. */
  static final String QUOTED = "(?:[^\"\\\\]|\\\\.)*+";

  private static final Pattern TOKEN =
      Pattern.compile(
          "\\bkey:\"(?<key>%1$s)\"?(?: ++range_end:\"(?<end>%1$s)\"?)?".formatted(QUOTED)
              // etcd prints the name and token of a login without quotes.
              + "|(?<login>\\b(?:authenticate|auth_\\w+):[<{]).*"
              + "|(?<field>\\w++):(?:\"%s\"?|(?<open>[<{\\[])|(?<value>[^\\s<>{}\\]]*))"
                  .formatted(QUOTED)
              + "|(?<close>[>}\\]])");

  private static final Pattern PLAIN = Pattern.compile("-?\\d+|true|false|[A-Z]+");

  /** Numbers the listed ranges, because explain averages the response size of each range. */
  private final Map<String, Integer> ranges = new HashMap<>();

  String scrub(String request) {
    if (request.startsWith("error:")) {
      return SafeText.text(request);
    }
    StringJoiner kept = new StringJoiner(" ");
    for (Matcher token = TOKEN.matcher(request); token.find(); ) {
      String value = token.group("value");
      if (token.group("key") != null) {
        kept.add(
            token.group("end") == null
                ? "key:\"" + SafeText.key(token.group("key")) + "\""
                : range(token.group("key"), token.group("end")));
      } else if (token.group("login") != null) {
        kept.add(token.group("login") + SafeText.HIDDEN + ">");
      } else if (token.group("close") != null
          || token.group("open") != null
          || (value != null && PLAIN.matcher(value).matches())) {
        kept.add(token.group());
      }
    }
    return kept.toString().replace("< ", "<");
  }

  private String range(String key, String end) {
    String resource = SafeText.resource(key);
    String prefix = resource.substring(0, resource.length() - 1);
    if (!end.equals(prefix + "0")) {
      prefix = resource + "range-" + ranges.computeIfAbsent(end, _ -> ranges.size() + 1);
    }
    return "key:\"" + prefix + "/\" range_end:\"" + prefix + "0\"";
  }
}
