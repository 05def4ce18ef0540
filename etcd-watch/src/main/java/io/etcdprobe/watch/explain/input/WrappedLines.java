package io.etcdprobe.watch.explain.input;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Puts lines together that a terminal or a mail program broke, or that jq wrote over several lines
 * amid other text. Use from one thread.
 */
public final class WrappedLines {

  /** Takes whole lines. */
  public interface Taker {

    /**
     * Takes a line.
     *
     * @param number of its first part in the file, from 1
     */
    void line(String line, long number) throws IOException;
  }

  /** Terminals are seldom wider. */
  private static final int WIDEST = 300;

  private static final int LONGEST = 1 << 18;

  /** A mail program breaks a line before the word that does not fit. */
  private static final int LONG_WORD = 30;

  /** How a line of etcd begins, behind what a tool puts before it. */
  private static final Pattern BEGIN =
      Pattern.compile(
          ".{0,100}\\{\"level\":\".*|.{0,60}?\\d{4}[-/]\\d\\d[-/]\\d\\d[ T]\\d\\d:\\d\\d:.*"
              + "|[A-Z][a-z]{2} [ \\d]\\d \\d\\d:\\d\\d:.*");

  /** The same where a field of JSON may be a time. */
  private static final Pattern BEGIN_AMID_JSON =
      Pattern.compile(
          ".{0,100}\\{\"level\":\".*|\\[?\\d{4}[-/]\\d\\d[-/]\\d\\d[ T].*"
              + "|[A-Z][a-z]{2} [ \\d]\\d \\d\\d:\\d\\d:.*");

  /** How lines of Go and of k0s begin. */
  private static final Pattern OTHER_BEGIN = Pattern.compile("\\s*(panic: |fatal error: |time=\")");

  /** zap's JSON in a {@link LogfmtLine}. */
  private static final String LOGFMT = " msg=\"{\\\"level\\\"";

  /** What journald or syslog put before a line, and nothing more. */
  private static final Pattern HEADER =
      Pattern.compile("[^{]{0,40}\\d\\d:\\d\\d:\\d\\d[^{]{1,120}:");

  private static final Pattern QUOTED = Pattern.compile("^(?:> ?)+");

  private final Taker taker;
  private final int width;
  private final boolean terminal;
  private final StringBuilder whole = new StringBuilder();
  private long first;
  private int lastLength;
  private boolean lastSpace;
  private int depth;
  private boolean text;
  private boolean escaped;

  private WrappedLines(Taker taker, int width, boolean terminal) {
    this.taker = taker;
    this.width = width;
    this.terminal = terminal;
  }

  /**
   * Creates a reader for a file.
   *
   * @param head its beginning
   */
  public static WrappedLines of(String head, Taker taker) {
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
    return new WrappedLines(taker, width, 2 * full > parts);
  }

  /** Whether lines are broken in a file, by its beginning. */
  public static boolean begins(String head) {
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
      boolean capnslog = width <= WIDEST && line.contains(" | ") && full(line, width);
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

  /** Whether a terminal's last column has a space. */
  private static boolean endsInSpace(String line, int width) {
    return line.length() == width && line.stripTrailing().length() == width - 1;
  }

  private static String unquoted(String line) {
    return (line.startsWith(">") ? QUOTED.matcher(line).replaceFirst("") : line).stripTrailing();
  }

  /** Takes a line as it stands in the file. */
  public void line(String line, long number) throws IOException {
    String part = unquoted(line);
    // zap's JSON begins with a word so long that a mail program moves it to the next line.
    boolean behindHeader = part.startsWith("{\"level\"") && HEADER.matcher(whole).matches();
    boolean goesOn =
        !whole.isEmpty()
            && (behindHeader || isPart(part, depth > 0))
            && whole.length() + part.length() < LONGEST
            && (behindHeader || depth > 0 || (whole.indexOf("{") < 0 && full(lastLength)));
    if (goesOn) {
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

  /** Follows the braces of JSON, but for those within texts. */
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

  /** Gives the last line away. */
  public void end() throws IOException {
    if (!whole.isEmpty()) {
      taker.line(whole.toString(), first);
    }
    whole.setLength(0);
    depth = 0;
    text = false;
    escaped = false;
  }
}
