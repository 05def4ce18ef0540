package io.etcdprobe.watch.explain.input;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Rejoins lines that a terminal or mail client wrapped. Also rejoins JSON that jq printed on
 * several lines, even if other text surrounds the JSON. Not thread-safe.
 */
public final class WrappedLines {

  /** Receives the rejoined lines. */
  public interface LineHandler {

    /**
     * Handles one complete line.
     *
     * @param number the file line number of its first part, starting at 1
     */
    void line(String line, long number) throws IOException;
  }

  /** The maximum expected terminal width, in columns. */
  private static final int MAX_WIDTH = 300;

  private static final int MAX_LINE_LENGTH = 1 << 18;

  /**
   * Mail clients wrap at word boundaries, so a wrapped line can be this much shorter than the
   * width.
   */
  private static final int LONG_WORD = 30;

  /** Matches the start of an etcd log line, with an optional prefix added by a tool. */
  private static final Pattern BEGIN =
      Pattern.compile(
          ".{0,100}\\{\"level\":\".*|.{0,60}?\\d{4}[-/]\\d\\d[-/]\\d\\d[ T]\\d\\d:\\d\\d:.*"
              + "|[A-Z][a-z]{2} [ \\d]\\d \\d\\d:\\d\\d:.*");

  /**
   * Matches the start of a new log line when the previous line's JSON object is not closed yet. The
   * pattern is strict, because a timestamp at that position may just be a JSON field value.
   */
  private static final Pattern BEGIN_AMID_JSON =
      Pattern.compile(
          ".{0,100}\\{\"level\":\".*|\\[?\\d{4}[-/]\\d\\d[-/]\\d\\d[ T].*"
              + "|[A-Z][a-z]{2} [ \\d]\\d \\d\\d:\\d\\d:.*");

  /**
   * Matches the start of a line from Go's runtime or flag parser, k0s or {@code kubectl logs
   * --prefix}.
   */
  private static final Pattern OTHER_BEGIN =
      Pattern.compile(
          "\\s*(panic: |fatal error: |flag provided but |invalid (boolean )?value"
              + " \"|time=\"|\\[pod/)");

  /** The start of zap's JSON inside a {@link LogfmtLine}. */
  private static final String LOGFMT = " msg=\"{\\\"level\\\"";

  /** Matches a journald or syslog prefix with no message after it. */
  private static final Pattern HEADER =
      Pattern.compile("[^{]{0,40}\\d\\d:\\d\\d:\\d\\d[^{]{1,120}:");

  private static final Pattern QUOTED = Pattern.compile("^(?:> ?)+");

  private final LineHandler handler;
  private final int width;
  private final boolean terminal;
  private final StringBuilder whole = new StringBuilder();
  private long first;
  private int lastLength;
  private boolean lastSpace;
  private int depth;
  private boolean text;
  private boolean escaped;

  private WrappedLines(LineHandler handler, int width, boolean terminal) {
    this.handler = handler;
    this.width = width;
    this.terminal = terminal;
  }

  /**
   * Creates a reader for a file.
   *
   * @param head the start of the file, used to detect the wrap width
   */
  public static WrappedLines of(String head, LineHandler handler) {
    List<String> lines = head.lines().map(WrappedLines::unquoted).toList();
    int width = lines.stream().mapToInt(String::length).max().orElse(0);
    List<String> raw = head.lines().toList();
    long parts = 0;
    long full = 0;
    for (int i = 1; i < lines.size(); i++) {
      if (isPart(lines.get(i), true)) {
        parts++;
        full += lines.get(i - 1).length() == width || endsInSpace(raw.get(i - 1), width) ? 1 : 0;
      }
    }
    return new WrappedLines(handler, width, 2 * full > parts);
  }

  /** Returns whether the start of a file contains wrapped lines. */
  public static boolean matches(String head) {
    if (!head.contains("\"level\"") && !head.contains(" | ") && !head.contains(LOGFMT)) {
      return false;
    }
    List<String> lines = head.lines().map(WrappedLines::unquoted).toList();
    boolean open = false;
    int width = lines.stream().mapToInt(String::length).max().orElse(0);
    for (int i = 0; i < lines.size() - 1; i++) {
      String line = lines.get(i);
      boolean json = line.contains("{\"level\":\"") || line.strip().equals("{");
      open = json ? !line.stripTrailing().endsWith("}") : open && isPart(line, true);
      open |= line.contains(LOGFMT) && !line.contains(" component=");
      boolean capnslog = width <= MAX_WIDTH && line.contains(" | ") && full(line, width);
      if ((open || capnslog) && isPart(lines.get(i + 1), open)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isPart(String line, boolean amidJson) {
    Pattern begin = amidJson ? BEGIN_AMID_JSON : BEGIN;
    return !line.isBlank()
        && !begin.matcher(line).matches()
        && !OTHER_BEGIN.matcher(line).lookingAt();
  }

  private static boolean full(String line, int width) {
    return line.length() > width - LONG_WORD;
  }

  /** Returns whether the line fills the terminal width and has a space in the last column. */
  private static boolean endsInSpace(String line, int width) {
    return line.length() == width && line.stripTrailing().length() == width - 1;
  }

  private static String unquoted(String line) {
    return (line.startsWith(">") ? QUOTED.matcher(line).replaceFirst("") : line).stripTrailing();
  }

  /** Adds one physical line of the file. */
  public void line(String line, long number) throws IOException {
    String part = unquoted(line);
    // zap's JSON starts with a long run of text without spaces. A mail client therefore wraps the
    // line between the syslog prefix and the JSON.
    boolean afterHeader = part.startsWith("{\"level\"") && HEADER.matcher(whole).matches();
    boolean continues =
        !whole.isEmpty()
            && (afterHeader || isPart(part, depth > 0))
            && whole.length() + part.length() < MAX_LINE_LENGTH
            && (afterHeader || depth > 0 || (whole.indexOf("{") < 0 && full(lastLength)));
    if (continues) {
      whole.append(terminal && !lastSpace ? "" : " ");
    } else {
      end();
      first = number;
    }
    whole.append(part);
    lastSpace = endsInSpace(line, width);
    lastLength = lastSpace ? width : part.length();
    part.chars().forEach(this::count);
  }

  private boolean full(int length) {
    return terminal ? length == width : length > width - LONG_WORD;
  }

  /** Tracks the JSON nesting depth, ignoring braces inside strings. */
  private void count(int one) {
    if (escaped) {
      escaped = false;
    } else if (text && one == '\\') {
      escaped = true;
    } else if (one == '"' && depth > 0) {
      text = !text;
    } else if (!text && one == '{') {
      depth++;
    } else if (!text && one == '}' && depth > 0) {
      depth--;
    }
  }

  /** Emits the pending line. */
  public void end() throws IOException {
    if (!whole.isEmpty()) {
      handler.line(whole.toString(), first);
    }
    whole.setLength(0);
    depth = 0;
    text = false;
    escaped = false;
  }
}
