package io.etcdprobe.logs.log;

import static io.etcdprobe.logs.log.LineDecoder.ZAP;

import io.etcdprobe.core.incident.event.LineOrder;
import io.etcdprobe.logs.catalog.ErrorEntry.Writer;
import io.etcdprobe.logs.catalog.LogMessage;
import io.etcdprobe.logs.catalog.MessageCatalog;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads etcd lines that are missing their timestamp or their beginning. Such lines are common in
 * support tickets. The line's position in the file is used instead of a timestamp ({@link
 * LineOrder}).
 */
final class UntimedLines {

  /**
   * Receives the lines. If a line had no timestamp, it now has a fake timestamp made from its line
   * number.
   */
  interface LineHandler {

    /**
     * Handles one line.
     *
     * @param placed the line, with a timestamp added if it had none
     * @param number the line number in the file, starting at 1
     * @param timed true if the line has its original timestamp
     */
    void line(String placed, long number, boolean timed);
  }

  /** The maximum number of lines to read. Users remove timestamps only from short excerpts. */
  static final int MAX_LINES = 60;

  private static final int MAX_LINES_ALONE = 3;

  private static final String TIME = "\"ts\":";

  /** Matches the package name that capnslog writes after the timestamp. */
  private static final Pattern PACKAGE = Pattern.compile("(?:etcd )?([a-z0-9/]{3,40}): (?=\\S)");

  /** Matches the program name and process ID that journald writes after the timestamp and host. */
  private static final Pattern PROGRAM = Pattern.compile("\\S{0,40}etcd\\S{0,20}\\[\\d+]: ");

  /** Matches text that is specific to etcd in a Go flag error or a panic. */
  private static final Pattern OWN_WORDS =
      Pattern.compile(
          "(for flag|not defined:) -((listen|advertise)-(client|peer)-urls|initial-|enable-v2)"
              + "|^panic: .*(raft log|walpb: )");

  /**
   * Matches the timestamp in a zap line that is missing its beginning. {@code CUT_CALLER} and
   * {@code MESSAGE} match the package and the message in such a line.
   */
  private static final Pattern CUT_TIME = Pattern.compile("\"(\\d{4}-\\d\\d-\\d\\dT[^\"]+)\",");

  private static final Pattern CUT_CALLER = Pattern.compile("\"(\\w+)/\\w+\\.go:\\d+\",$");
  private static final String MESSAGE = "\"msg\":\"";

  /** Matches the start of a panic in the bbolt database, or of a fatal message of etcd. */
  private static final Pattern TYPICAL =
      Pattern.compile(
          "(panic: )?(freepages: |assertion failed: Page expected|invalid freelist page"
              + "|invalid page (type|allocation)|page \\d+ already freed"
              + "|cannot access data directory|error listing data dir|failed to save Raft "
              + "|failed to (read WAL|purge (wal|snap)|recover from snapshot)"
              + "|problem loading JWT options|checkInitialHashKV failed"
              + "|the member has been permanently removed|[0-9a-f]{10,16} state\\.commit )");

  /** Matches the capnslog level after a partial timestamp. */
  private static final Pattern LEVEL = Pattern.compile("[\\d :.-]*([CEWNI]) \\| ");

  private UntimedLines() {}

  /**
   * Passes the lines that come from etcd to the handler.
   *
   * @param head the start of the file
   */
  static void read(String head, LineHandler handler) {
    List<String> lines = head.lines().limit(MAX_LINES).toList();
    // A stack trace with etcd's packages may also come from containerd, which uses etcd's database
    // library.
    boolean etcdStack =
        (head.contains("go.etcd.io/") || head.contains("/coreos/etcd/"))
            && !head.contains("containerd");
    // If there are only a few lines or they mention etcd, and there is no stack trace, nothing
    // points to another program. So assume that the lines are from etcd.
    boolean alone =
        (lines.stream().filter(line -> !line.isBlank()).count() <= MAX_LINES_ALONE
                || head.contains("etcd"))
            && !head.contains("goroutine ")
            && !head.contains("containerd");
    for (int i = 0; i < lines.size(); i++) {
      String place = String.format(Locale.ROOT, "%010d.%03d", 1, i + 1);
      String placed = placed(lines.get(i), place, etcdStack, alone);
      if (!placed.isEmpty()) {
        handler.line(placed, i + 1L, !placed.contains(place));
      }
    }
  }

  /**
   * Returns the line with a fake timestamp made from its position in the file. Returns an empty
   * string if the line is not from etcd.
   *
   * @param etcdStack whether the file has a Go stack trace that includes etcd's code
   * @param alone whether nothing in the file points to another program
   */
  private static String placed(String line, String place, boolean etcdStack, boolean alone) {
    // Remove quote markers such as ">", and line numbers that were copied from an editor.
    String text = line.replaceFirst("^[>\\s`]*(\\d{1,6}\\s)?", "").strip();
    if (text.startsWith(ZAP) && !text.contains(TIME)) {
      int level = text.indexOf('"', ZAP.length()) + 1;
      return text.substring(0, level) + "," + TIME + place + text.substring(level);
    }
    int message = text.indexOf(MESSAGE);
    if (message >= 0 && !text.startsWith("{")) {
      return completed(text.substring(0, message), text.substring(message), place);
    }
    if (PROGRAM.matcher(text).lookingAt()) {
      return place + " " + text;
    }
    Matcher level = LEVEL.matcher(text);
    boolean hasLevel = level.lookingAt();
    text = hasLevel ? text.substring(level.end()) : text;
    Matcher writer = PACKAGE.matcher(text);
    boolean hasPackage = writer.lookingAt() && EtcdPackages.contains(writer.group(1));
    String words = hasPackage ? text.substring(writer.end()) : text;
    if ((isOwn(words) && MessageCatalog.contains(Writer.ETCD, text))
        || (hasPackage && hasLevel && level.group(1).equals("C"))
        || (alone && isTypicalOfEtcd(text))
        || (etcdStack && text.startsWith("panic: "))) {
      String error = hasLevel ? words : text;
      return zap("fatal", place, "etcdmain")
          + MESSAGE
          + error.replace("\\", "").replace('"', '\'')
          + "\"}";
    }
    if (hasPackage) {
      return place + " etcd: " + words;
    }
    boolean ofEtcd =
        LineDecoder.isOnlyEtcds(text)
            || (MessageCatalog.identifiesEtcd(text) && OWN_WORDS.matcher(text).find());
    return ofEtcd ? place + " etcd: " + text : "";
  }

  /** Returns false if a message is known to have text that a client wrote. */
  private static boolean isOwn(String message) {
    LogMessage row = MessageCatalog.find(message);
    return row == null || row.foreign() == LogMessage.Foreign.NONE;
  }

  /**
   * Returns whether the text is a known error that probably comes from etcd. Other programs could
   * write the same text. Such errors come from bbolt, which is etcd's database library, or have the
   * wording of etcd's fatal errors.
   */
  private static boolean isTypicalOfEtcd(String text) {
    return TYPICAL.matcher(text).lookingAt() && MessageCatalog.contains(Writer.ANY, text);
  }

  /**
   * Rebuilds a zap line that is missing its beginning. Returns an empty string if the line is not
   * from etcd.
   *
   * @param before the part of the line before the message field
   * @param rest the rest of the line, starting at the message field
   */
  private static String completed(String before, String rest, String place) {
    Matcher time = CUT_TIME.matcher(before);
    String at = time.find() ? '"' + time.group(1) + '"' : place;
    if ((isOwn(rest.substring(MESSAGE.length())) && MessageCatalog.contains(Writer.ETCD, rest))
        || rest.contains("\"stacktrace\":\"go.etcd.io/etcd/server/v3/etcdmain.")) {
      return zap("fatal", at, "etcdmain") + rest;
    }
    Matcher caller = CUT_CALLER.matcher(before);
    if (caller.find()) {
      return zap("warn", at, caller.group(1)) + rest;
    }
    return LineDecoder.isOnlyEtcds(rest.substring(MESSAGE.length()))
        ? zap("warn", at, "etcdserver") + rest
        : "";
  }

  private static String zap(String level, String time, String directory) {
    return ZAP + level + "\"," + TIME + time + ",\"caller\":\"" + directory + "/\",";
  }
}
