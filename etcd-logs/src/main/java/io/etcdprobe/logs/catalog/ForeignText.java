package io.etcdprobe.logs.catalog;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Finds the parts of log lines that a client wrote, such as a key, a URL or a TLS server name. Such
 * text can contain any words, so it must never be matched against the catalog.
 */
public final class ForeignText {

  /** The part of a trace that shows that the request was for a single key. */
  public static final String ONE_KEY = "range_end:;";

  /** journald splits a longer line, and does not mark the rest (LineMax in journald.conf(5)). */
  private static final int JOURNAL_LINE_BYTES = 48 * 1024;

  /** Matches the prefix of a partial line in the log of containerd or CRI-O. */
  private static final Pattern PARTIAL = Pattern.compile("\\S+ std(?:out|err) P ");

  /** Matches the end of a partial line in a log of Docker's json-file driver. */
  private static final Pattern DOCKER_PARTIAL =
      Pattern.compile("(?<!(?<!\\\\)\\\\n)\",\"stream\":\"std(?:out|err)\",\"time\":\"[^\"]*\"}$");

  /** Docker splits a line after this many bytes, which are at least a quarter as many chars. */
  private static final int DOCKER_LINE_BYTES = 16 * 1024;

  /**
   * Matches what a Kubernetes component logs about a caller: the error of a TLS handshake, and the
   * values that describe an HTTP request.
   */
  private static final Pattern ABOUT_CALLER =
      Pattern.compile(
          "(TLS handshake error from |error reading preface from client ).*"
              + "|\\b((?:URI|url|path|userAgent|audit-?ID)=)\"(?:[^\"\\\\]|\\\\.)*+\"?");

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

  /** Removes what a caller wrote from a line of another program, such as the API server. */
  public static String withoutCaller(String line) {
    String text =
        line.contains("(total time: ")
            ? TRACED_REQUEST.matcher(line).replaceFirst("$1url:*$2")
            : line;
    return text.contains(" from ") || text.contains("=\"")
        ? ABOUT_CALLER.matcher(text).replaceAll("$1$2*")
        : text;
  }

  /**
   * Returns whether the detail of a trace, such as {@code {range_begin:KEY; range_end:; ...}}, is
   * about one key. Both keys are a client's text, so the detail must have only one such field.
   */
  public static boolean isOneKey(String detail) {
    return detail.contains(ONE_KEY)
        && detail.indexOf("range_end:") == detail.lastIndexOf("range_end:");
  }

  /**
   * Returns whether a container runtime or journald split a long line here. The next line then
   * starts in the middle of a value, although it has a prefix of its own.
   */
  public static boolean continues(String line) {
    if (line.contains(" P ") && PARTIAL.matcher(line).lookingAt()) {
      return true;
    }
    if (line.length() < DOCKER_LINE_BYTES / 4) {
      return false;
    }
    if (line.startsWith("{\"log\":\"")) {
      return DOCKER_PARTIAL.matcher(line).find();
    }
    return !line.endsWith("}")
        && line.getBytes(StandardCharsets.UTF_8).length >= JOURNAL_LINE_BYTES;
  }
}
