package io.etcdprobe.logs.log;

import io.etcdprobe.logs.catalog.LogMessage;
import io.etcdprobe.logs.catalog.MessageCatalog;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes files that have etcd's log, but not as one log line per line. Reading only a part of
 * such a file could hide an incident, so it is read as an export, or the user is told.
 */
final class Exports {

  /** Matches a part of zap's JSON, a capnslog line or a journal entry, with any quoting. */
  private static final Pattern LOG =
      Pattern.compile("\"(?:msg|caller|MESSAGE)[\\\\\"]{1,4} ?:|\\.go:\\d+\"|\\d [CEWNI] \\| \\w");

  /** Matches the start of JSON that is an array or has several lines. */
  private static final Pattern DOCUMENT = Pattern.compile("\\s*+(?:\\[\\s*+[\\[{]|\\{\\s*?\\n)");

  /** Matches a field that holds a list of records, as in the response of a log store. */
  private static final Pattern RECORDS = Pattern.compile("[^\\\\]\" ?:\\s*+\\[\\s*+[\\[{]");

  private static final Pattern COLUMN = Pattern.compile("[@_A-Za-z][\\w .@\\[\\]()/-]{0,80}");

  /**
   * Matches a zap line that ends too early, a capnslog request without its duration, two capnslog
   * lines in one, or a line of indented JSON.
   */
  private static final Pattern WRAPPED =
      Pattern.compile(
          "\\{\\\\?\"level\\\\?\":[^}\\n]{1,300}+\\n."
              + "| \\| etcdserver: (?:read-only range|request \")"
              + "(?!.{0,300} took (?:too long \\()?\\d).{0,300}+\\n."
              + "|[\\w\\]!)]20\\d\\d-\\d\\d-\\d\\d\\s[\\d:.]{15} [A-Z] \\| "
              + "|\\n +\"msg\": \"");

  /**
   * Matches the Go package in zap's caller or in a capnslog entry, which survive in an export of
   * any format. It does not match the longer paths in a stack trace.
   */
  private static final Pattern ENTRY =
      Pattern.compile("(?<![\\w/])\\w++(?=\\\\*/\\w++\\.go:\\d)|(?<=\\d [CEWNI] \\| )\\w++");

  /** Matches a message of etcd, which is all that is left in some exports. */
  private static final Pattern MESSAGE = messages();

  /** Matches a time of day or a Unix time. Rules and guides quote messages without one. */
  private static final Pattern TIME = Pattern.compile("\\d:\\d\\d\\b|\\b[12]\\d{9}");

  private static final Pattern PROSE = Pattern.compile("^[^0-9]*[a-z] [\"'`]?$");

  /** A line of this length may be a list of entries. Most single entries are much shorter. */
  private static final int LONG_LINE = 2048;

  /** A spreadsheet may put a title or the name of the separator above the header. */
  private static final int LINES_ABOVE_HEADER = 3;

  /**
   * The form of an export.
   *
   * @param separator the separator of a CSV file
   * @param header the number of lines above its header
   */
  record Form(boolean csv, char separator, int header) {}

  private Exports() {}

  /** Returns the form of a log store's export, from its start, or null for any other file. */
  static @Nullable Form form(String head) {
    List<String> lines = head.lines().limit(LINES_ABOVE_HEADER + 1).toList();
    for (int i = 0; i < lines.size() && !LOG.matcher(lines.get(i)).find(); i++) {
      String line = lines.get(i);
      List<String> columns = List.of(line.replace("\"", "").split(" *[,;\t] *", -1));
      if (columns.stream().allMatch(each -> each.isEmpty() || COLUMN.matcher(each).matches())
          && columns.stream().map(JsonWrapper::key).anyMatch(JsonWrapper.MESSAGE::contains)
          && (head.contains("etcd")
              || hasUnreadEntries(head, 0)
              || LOG.matcher(head).find()
              || MESSAGE.matcher(head).find())) {
        return new Form(true, line.contains("\t") ? '\t' : line.contains(";") ? ';' : ',', i);
      }
    }
    boolean document = DOCUMENT.matcher(head).lookingAt();
    String json = document ? head : head.startsWith("{") ? lines.getFirst() : "";
    Matcher log = LOG.matcher(json);
    Matcher message = MESSAGE.matcher(json);
    int first = log.find() ? log.start() : message.find() ? message.start() : -1;
    // The output of "kubectl cluster-info dump" starts with JSON, and has plain logs after it.
    boolean export =
        first >= 0
            && !json.substring(0, first).contains("\"NodeList\"")
            && (document || RECORDS.matcher(json).region(0, first).find());
    return export ? new Form(false, ',', 0) : null;
  }

  /**
   * Returns whether a line has entries of etcd's log that were not read. This finds the exports
   * that {@link #form} does not recognize by their start.
   *
   * @param read the number of records that were read from the line
   */
  static boolean hasUnreadEntries(String line, int read) {
    if ((read > 0 && line.length() < LONG_LINE)
        || !(line.contains(".go:") || line.contains(" | "))) {
      return false;
    }
    long entries =
        ENTRY.matcher(line).results().filter(each -> EtcdPackages.contains(each.group())).count();
    // A client may quote an entry, and a collector may keep the raw entry next to its fields.
    return entries > 2L * (LineDecoder.hasClientHeader(line) ? read + 1 : read);
  }

  /** Returns whether a line that was not read has a message of etcd, in a file with times. */
  static boolean hasMessage(String line, String head) {
    Matcher message = MESSAGE.matcher(line);
    return message.find()
        && (!LineDecoder.hasClientHeader(line) || line.startsWith("msg=\"", message.start() - 5))
        // A sentence that quotes a message has words before it, and no time.
        && (TIME.matcher(line).find()
            || (!PROSE.matcher(line).region(0, message.start()).find()
                && TIME.matcher(head).find()));
  }

  /** Returns whether the start of a file has log lines that were wrapped, joined or cut off. */
  static boolean hasBrokenLines(String head) {
    return WRAPPED.matcher(head).find();
  }

  /**
   * Groups the messages by their first letter, because a pattern tries its alternatives in turn.
   */
  private static Pattern messages() {
    StringJoiner all =
        new StringJoiner("|", "\\b(?:at term \\d|failed to save Raft|took too long \\(|", ")");
    MessageCatalog.messages().stream()
        .filter(LogMessage::onlyEtcd)
        .map(each -> each.parts().getFirst())
        .distinct()
        .collect(
            Collectors.groupingBy(
                text -> text.substring(0, 1),
                Collectors.mapping(
                    text -> Pattern.quote(text.substring(1)), Collectors.joining("|", "(?:", ")"))))
        .forEach((first, rests) -> all.add(Pattern.quote(first) + rests));
    return Pattern.compile(all.toString());
  }
}
