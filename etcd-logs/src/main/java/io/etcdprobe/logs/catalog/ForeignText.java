package io.etcdprobe.logs.catalog;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the parts of log lines that a client wrote, such as a key, a URL or a TLS server name. Such
 * text can contain any words, so it must never be matched against the catalog.
 */
public final class ForeignText {

  /** The part of a trace that shows that the request was for a single key. */
  public static final String ONE_KEY = "range_end:;";

  /** Matches the words after which Go's HTTP server and gRPC's server describe a caller. */
  private static final Pattern SERVER_ERROR =
      Pattern.compile(
          "TLS handshake error from |error reading preface from client |\\[server-transport "
              + "|\\[Server #|grpc: Server\\.|http2Server\\.|Failed to decode metadata ");

  /** Matches a value with which a Kubernetes component describes an HTTP request. */
  private static final Pattern REQUEST_VALUE =
      Pattern.compile("\\b((?:URI|url|path|userAgent|audit-?ID)=)\"(?:[^\"\\\\]|\\\\.)*+\"?");

  /** Matches the fields of a request in the API server's trace, which has no quotes around them. */
  private static final Pattern TRACED_REQUEST =
      Pattern.compile("(Trace\\[\\d+]: \"\\w+\" ).*url:.*( \\(total time: [\\w.µ]+\\):?)$");

  private ForeignText() {}

  /**
   * Replaces everything between the first and the last quotation mark with {@code *}. If the text
   * ends inside the quotes, the rest is replaced.
   */
  public static String withoutQuoted(String text) {
    int first = text.indexOf('"');
    if (first < 0) {
      return text;
    }
    int last = text.lastIndexOf('"');
    boolean closed = last > first && !isEscaped(text, last);
    return text.substring(0, first) + "\"*\"" + (closed ? text.substring(last + 1) : "");
  }

  private static boolean isEscaped(String text, int at) {
    int start = at;
    while (start > 0 && text.charAt(start - 1) == '\\') {
      start--;
    }
    return (at - start) % 2 == 1;
  }

  /** Removes what a caller wrote from a line of the API server, or of a library in etcd. */
  public static String withoutCaller(String line) {
    String text =
        line.contains("(total time: ")
            ? TRACED_REQUEST.matcher(line).replaceFirst("$1url:*$2")
            : line;
    int caller = callerStart(text);
    text = caller < 0 ? text : text.substring(0, caller) + "*";
    return text.contains("=\"") ? REQUEST_VALUE.matcher(text).replaceAll("$1*") : text;
  }

  /** Returns where a server's error starts to describe its caller, or -1 if it has no such part. */
  public static int callerStart(String text) {
    if (!text.contains(" from ") && !text.contains("erver") && !text.contains(" metadata ")) {
      return -1;
    }
    Matcher error = SERVER_ERROR.matcher(text);
    return error.find() ? error.end() : -1;
  }

  /**
   * Returns whether the detail of a trace, such as {@code {range_begin:KEY; range_end:; ...}}, is
   * about one key. Both keys are a client's text, so the detail must have only one such field.
   */
  public static boolean isOneKey(String detail) {
    return detail.contains(ONE_KEY)
        && detail.indexOf("range_end:") == detail.lastIndexOf("range_end:");
  }
}
