package io.etcdprobe.logs.catalog;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Finds the lines of one log that are only the rest of an earlier line. Such a line can start in
 * the middle of a client's text, so it must not be read as a message. Not thread-safe.
 */
public final class SplitLines {

  /** journald splits a longer line, and does not mark the rest (LineMax in journald.conf(5)). */
  private static final int JOURNAL_LINE_BYTES = 48 * 1024;

  /** Matches the prefix of a partial line in the log of containerd or CRI-O. */
  private static final Pattern PARTIAL = Pattern.compile("\\S+ std(?:out|err) P ");

  /** Matches the end of a partial line in a log of Docker's json-file driver. */
  private static final Pattern DOCKER_PARTIAL =
      Pattern.compile("(?<!(?<!\\\\)\\\\n)\",\"stream\":\"std(?:out|err)\",\"time\":\"[^\"]*\"}$");

  /** Docker splits a line after this many bytes, which are at least a quarter as many chars. */
  private static final int DOCKER_LINE_BYTES = 16 * 1024;

  /** journalctl indents the later lines of an entry by the length of its header. */
  private static final String INDENT = " ".repeat(16);

  private static final Pattern JOURNAL_HEADER = Pattern.compile("\\S.{0,150}? etcd\\[\\d+]: ");

  /**
   * Matches the text lines of etcd 3.4 that print a name, a key or a path with its line breaks. A
   * token comes in a header, which cannot have any.
   */
  private static final Pattern UNESCAPED =
      Pattern.compile(
          "\\d [EWNI] \\| (?:auth: (?!invalid auth token)|\\S*/v2(?:auth|http): "
              + "|etcdserver: invalid authentication request |rafthttp: failed to parse from )");

  /** Matches the time at the start of an entry of etcd, Raft, gRPC or syslog. */
  private static final Pattern ENTRY =
      Pattern.compile("\\d{4}[-/]\\d\\d[-/]\\d\\d \\d\\d:|:\\d\\d\\S* \\S+ [\\w-]+(?:\\[\\d+])?: ");

  private static final int PREFIX_LENGTH = 250;

  private String entry = "";
  private boolean cut;

  /** Returns whether the next line of the log is the rest of an earlier one. */
  public boolean isRest(String line) {
    boolean rest =
        cut
            || (line.startsWith(INDENT) && JOURNAL_HEADER.matcher(entry).lookingAt())
            || (entry.contains(" | ")
                && UNESCAPED.matcher(entry).region(0, head(entry)).find()
                && !ENTRY.matcher(line).region(0, head(line)).find());
    cut = isCut(line);
    entry = rest ? entry : line;
    return rest;
  }

  private static int head(String line) {
    return Math.min(line.length(), PREFIX_LENGTH);
  }

  /** Returns whether a container runtime or journald split a long line here. */
  private static boolean isCut(String line) {
    if (line.contains(" P ") && PARTIAL.matcher(line).lookingAt()) {
      return true;
    }
    if (line.length() < DOCKER_LINE_BYTES / 4) {
      return false;
    }
    if (line.startsWith("{\"log\":\"")) {
      return DOCKER_PARTIAL.matcher(line).find();
    }
    // A longer line shows that nothing has cut it at that length.
    return !line.endsWith("}")
        && line.length() <= JOURNAL_LINE_BYTES + PREFIX_LENGTH
        && line.getBytes(StandardCharsets.UTF_8).length >= JOURNAL_LINE_BYTES;
  }
}
