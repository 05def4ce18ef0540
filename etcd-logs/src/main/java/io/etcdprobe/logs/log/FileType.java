package io.etcdprobe.logs.log;

import io.etcdprobe.watch.compress.Archives;
import io.etcdprobe.watch.compress.Decompression;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** The type of an input file, detected from its first bytes. */
enum FileType {
  /** A log or any other line-based text. */
  LINES,
  /** A metrics page, a metrics dump, or an HTTP response that contains a metrics page. */
  METRICS,
  /** A saved response of a Prometheus server, which is not supported. */
  QUERY,
  /** A file of a sidecar's history, or a response of its {@code /api/v1/history}. */
  HISTORY,
  /** A tar archive. */
  TAR,
  /** A zip archive. */
  ZIP,
  /** A bzip2 file, which is not supported. */
  PACKED,
  /** A result of etcd-probe: a JSON object, or the saved text of {@code explain}. */
  RESULT;

  private static final int MARKED = Decompression.BUFFER_BYTES;
  private static final int FIRST_LINES = 20;
  private static final String RECORD = "{\"schema\":\"etcd-probe/history/";

  private static final Pattern SERIES =
      Pattern.compile(
          "\\s*[\\[{].*\"(metric\"\\s*:\\s*\\{\\s*\"__name__\"\\s*:\\s*\"etcd_|resultType\"\\s*:\\s*\"matrix)");
  private static final Pattern SAMPLE =
      Pattern.compile("\\s*[a-zA-Z_:][\\w:]*(\\{[^\\n]*\\})? [-+0-9.eENaIinf]+( [0-9.]+)?( # .*)?");

  /**
   * Matches the start of the JSON output of {@code disk}, {@code preflight} and other etcd-probe
   * commands. The output of {@code watch} does not match, because it has no spaces between JSON
   * tokens.
   */
  private static final Pattern OURS = Pattern.compile("\\{\\s+\"schema\" : \"etcd-probe/");

  /**
   * Matches a row in the text output of {@code explain}. That output quotes log lines, but must not
   * be read as a log.
   */
  private static final Pattern SAVED_ROW = Pattern.compile(" {2}(culprit|evidence) {2,}\\S");

  /**
   * Returns the start of the stream without consuming it. If the stream is truncated, returns the
   * available bytes. The error is then thrown later, when the stream is read again.
   */
  static String head(BufferedInputStream in) throws IOException {
    in.mark(MARKED);
    byte[] head = new byte[MARKED];
    int length = 0;
    try {
      for (int got = 0; got >= 0 && length < MARKED; length += Math.max(0, got)) {
        got = in.read(head, length, MARKED - length);
      }
    } catch (IOException truncated) {
      if (length == 0) {
        throw truncated;
      }
    }
    in.reset();
    return new String(head, 0, length, StandardCharsets.ISO_8859_1);
  }

  /** Detects the file type from its {@link #head}. */
  static FileType of(String text) {
    if (text.startsWith("PK\3\4")) {
      return ZIP;
    }
    if (text.startsWith("BZh")) {
      return PACKED;
    }
    if (Archives.isTar(text.getBytes(StandardCharsets.ISO_8859_1))) {
      return TAR;
    }
    if (text.lines().limit(FIRST_LINES).anyMatch(line -> line.startsWith(RECORD))) {
      return HISTORY;
    }
    if (OURS.matcher(text).lookingAt()
        || text.lines().limit(FIRST_LINES).anyMatch(line -> SAVED_ROW.matcher(line).lookingAt())) {
      return RESULT;
    }
    if (SERIES.matcher(text.replace('\n', ' ')).lookingAt()) {
      return QUERY;
    }
    boolean metrics =
        text.startsWith("HTTP/")
            || text.startsWith("# HELP ")
            || text.startsWith("# TYPE ")
            || text.startsWith("{__name__=\"")
            || text.lines().limit(FIRST_LINES).anyMatch(SAMPLE.asMatchPredicate());
    return metrics ? METRICS : LINES;
  }
}
