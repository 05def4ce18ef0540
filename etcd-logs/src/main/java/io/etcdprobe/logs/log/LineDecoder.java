package io.etcdprobe.logs.log;

import io.etcdprobe.logs.catalog.ForeignText;
import io.etcdprobe.logs.catalog.LogMessage;
import io.etcdprobe.logs.catalog.MessageCatalog;
import io.etcdprobe.logs.log.LogRecord.Format;
import io.etcdprobe.logs.log.LogRecord.Level;
import io.etcdprobe.logs.log.LogRecord.Origin;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the lines of one file into {@link LogRecord}s. A line may have a prefix from a tool such
 * as journald, and may be wrapped in JSON. Not thread-safe.
 */
final class LineDecoder {

  /** The start of a zap JSON line. */
  static final String ZAP = "{\"level\":\"";

  private static final String PROBE = "{\"schema\":\"etcd-probe/";

  /** The maximum length of the prefix that a tool puts before a line. */
  private static final int PREFIX_LENGTH = 600;

  /** The shape of a capnslog timestamp, as {@link TimestampParser#has} takes it. */
  private static final String CAPNSLOG_TIME = "####-##-## ##:##:##.###### ";

  /** The shape of a timestamp from Go's standard logger. */
  private static final String GO_TIME = "####/##/## ##:##:## ";

  /**
   * Matches what follows a capnslog timestamp, as in {@code W | etcdserver: }. {@code --debug} adds
   * a source location, and a Markdown table escapes the bar.
   */
  private static final Pattern CAPNSLOG =
      Pattern.compile("(?:\\[\\S+] )?(\\w) \\\\?\\| ([^:]{0,39}):.");

  /** Matches the Raft format that etcd 3.4 mixes with capnslog lines. */
  private static final Pattern RAFT = Pattern.compile("raft(\\d{4}/\\S{5} \\S{8}) (\\w+): (?=.)");

  /** Matches zap's console format: {@code TIME LEVEL [LOGGER] FILE.go:LINE MESSAGE {FIELDS}}. */
  private static final Pattern CONSOLE =
      Pattern.compile(
          "\t(\\w+)\t(?:[^\t]*+\t){0,2}?(?:([^\t/]*+)/)?[^\t]*\\.go:[^\t]*+\t([^\t]++)\t?");

  /** Matches a line of k0s, which wraps etcd's output in its own messages. */
  private static final Pattern K0S =
      Pattern.compile("time=\"([^\"]{1,40})\" level=\\w+ msg=(?=\")");

  private final TimestampParser times;
  private final LinePrefix prefixes = new LinePrefix();

  /** Whether a collector added the pod or host to zap's fields; null until a line shows it. */
  private @Nullable Boolean labeled;

  LineDecoder(TimestampParser times) {
    this.times = times;
  }

  /** Decodes a line. The result has several records only if the line holds several entries. */
  List<LogRecord> decode(String line) {
    LogRecord plain = etcd(line, "");
    if (plain != null) {
      // Logs that were joined can lack a line break. A value cannot have this text unescaped.
      int next = plain.fields().startsWith(ZAP) ? line.indexOf("}" + ZAP) + 1 : 0;
      LogRecord second = next == 0 ? null : zap(line.substring(next), plain.origin(), "");
      return second == null ? List.of(plain) : List.of(plain, second);
    }
    int spaced = near(line, "{ \"");
    int brace = near(spaced < 0 ? line : line.substring(0, spaced), "{\"");
    brace = brace < 0 ? spaced : brace;
    // JSON after a klog header is part of a message, as in gRPC's connection errors.
    if (brace >= 0 && !hasClientHeader(line.substring(0, brace))) {
      String json = line.substring(brace);
      JsonWrapper wrapper = JsonWrapper.of(json);
      Origin origin = origin(line.substring(0, brace), wrapper.member());
      LogRecord zap = zap(json, origin, wrapper.time());
      if (zap != null) {
        return List.of(zap);
      }
      if (!wrapper.message().isEmpty()) {
        return unwrap(wrapper, origin.member());
      }
    }
    Matcher k0s = K0S.matcher(line);
    if ((line.endsWith(" component=etcd") || line.contains(" component=etcd ")) && k0s.find()) {
      JsonWrapper wrapper = JsonWrapper.of("{\"msg\":" + line.substring(k0s.end()));
      wrapper.add("time", k0s.group(1));
      wrapper.add("component", "etcd");
      return unwrap(wrapper, prefixes.parse(line.substring(0, k0s.start())).member());
    }
    return List.of(LogRecord.of(Format.OTHER, "", line));
  }

  private List<LogRecord> unwrap(JsonWrapper wrapper, String member) {
    List<LogRecord> records =
        wrapper.message().lines().map(line -> unwrap(line, wrapper, member)).toList();
    // etcd 3.4 sends each message to journald on its own, so later lines are part of a value.
    return records.size() > 1 && records.getFirst().format() == Format.JOURNAL
        ? records.subList(0, 1)
        : records;
  }

  private LogRecord unwrap(String line, JsonWrapper wrapper, String member) {
    LogRecord record = etcd(line, member);
    if (record == null
        && !line.startsWith("{")
        && !hasClientHeader(line)
        && (wrapper.namesEtcd() || isOnlyEtcds(line))) {
      // etcd 3.4 sends only the message to journald. The unit also has lines of systemd.
      record = journal(wrapper.time() + " etcd: " + line, member, !line.startsWith("etcd.service"));
    }
    return record == null ? LogRecord.of(Format.OTHER, member, line) : record;
  }

  /** Returns whether no other program writes a message. */
  static boolean isOnlyEtcds(String message) {
    LogMessage known = MessageCatalog.find(message);
    return known != null && known.onlyEtcd();
  }

  /**
   * Decodes a line of etcd or etcd-probe, or returns null if the line has another format.
   *
   * @param member the member that the line's wrapper names; empty if none
   */
  private @Nullable LogRecord etcd(String line, String member) {
    int at = near(line, ZAP);
    if (at == 0 && (labeled == null || labeled)) {
      String label = JsonWrapper.of(line).member();
      labeled = labeled != null || !label.isEmpty();
      return zap(line, origin("", member.isEmpty() ? label : member), "");
    }
    // A line that starts with an object is a wrapper, even if it has zap's object inside.
    if (at > 0 && line.startsWith("{\"")) {
      return null;
    }
    // A client can put a whole log line into a key or a server name, so the outermost line counts.
    LogRecord text = null;
    int start = at < 0 ? PREFIX_LENGTH : at;
    while (start > 0 && !line.startsWith("{")) {
      LogRecord outer = text(line, member, start);
      if (outer == null) {
        break;
      }
      text = outer;
      start = outer.origin().prefix().length();
    }
    if (text != null || at >= 0) {
      String prefix = line.substring(0, start);
      if (isInJournalMessage(prefix, line)) {
        return journal(line, member, true);
      }
      if (hasClientHeader(prefix)) {
        return null;
      }
      return text == null ? zap(line.substring(at), origin(prefix, member), "") : text;
    }
    at = near(line, PROBE);
    return at < 0 || isInJournalMessage(line.substring(0, at), line) || quotes(line, at)
        ? journal(line, member, true)
        : LogRecord.of(Format.PROBE, member, line.substring(at));
  }

  /** Returns whether another program's message has begun before an index of a line. */
  private static boolean quotes(String line, int at) {
    int tag = line.indexOf(": ", 0, at);
    return (tag >= 0 && !line.substring(tag + 1, at).isBlank())
        || hasClientHeader(line.substring(0, at));
  }

  /** Returns whether a prefix ends inside a message that etcd 3.4 sent to journald. */
  private static boolean isInJournalMessage(String prefix, String line) {
    if (prefix.isEmpty()
        || (prefix.endsWith(": ") && prefix.indexOf(": ") == prefix.length() - 2)) {
      return false;
    }
    String header = SyslogHeader.of(prefix, PREFIX_LENGTH);
    if (header.isEmpty() || prefix.substring(header.length()).isBlank()) {
      return false;
    }
    LogMessage row = MessageCatalog.find(line.substring(header.length()));
    return row != null && row.foreign() != LogMessage.Foreign.NONE;
  }

  /**
   * Decodes zap's fields, which may be in any order. Returns null if the object is not from zap.
   *
   * @param otherTime the time to use if there is no {@code ts} field; empty for none
   */
  private @Nullable LogRecord zap(String json, Origin origin, String otherTime) {
    int caller = JsonText.indexOf(json, "caller");
    int message = JsonText.indexOf(json, "msg");
    if (caller < 0 && message < 0) {
      return null;
    }
    String time = JsonText.field(json, "ts");
    String level = JsonText.field(json, "level");
    if (caller >= 0) {
      // Some builds of etcd use different names for zap's keys.
      message = message < 0 ? JsonText.indexOf(json, "message") : message;
      level = level.isEmpty() ? JsonText.field(json, "severity") : level;
      time = time.isEmpty() ? otherTime : time;
    }
    if (message < 0 || time.isEmpty() || (caller < 0 && level.isEmpty())) {
      return null;
    }
    String file = JsonText.value(json, caller);
    // zap writes the logger before the message, but a collector may reorder the fields.
    String head =
        json.startsWith(ZAP) && caller >= 0 && caller < message ? json.substring(0, message) : json;
    if (file.startsWith("clientv3/")
        || file.contains("/retry_interceptor.go")
        || JsonText.field(head, "logger").equals("etcd-client")) {
      // Programs such as kube-apiserver embed the etcd client library.
      return LogRecord.of(Format.OTHER, origin.member(), json);
    }
    int slash = file.indexOf('/');
    return new LogRecord(
        Format.ZAP,
        origin,
        times.at(time, 0),
        Level.at(level, 0),
        slash < 0 ? file : file.substring(0, slash),
        JsonText.value(json, message),
        json);
  }

  /**
   * Decodes the capnslog, Raft and console formats, or returns null.
   *
   * @param limit the index before which the record must start
   */
  private @Nullable LogRecord text(String line, String member, int limit) {
    String head = line.substring(0, Math.min(line.length(), limit));
    int at = head.contains("| ") ? head.indexOf('-') : -1;
    for (; at >= 0; at = head.indexOf('-', at + 1)) {
      int time = at - "2026".length();
      Matcher capnslog = capnslog(line, time);
      if (capnslog != null) {
        return new LogRecord(
            Format.CAPNSLOG,
            origin(line.substring(0, time), member),
            times.at(line, time),
            Level.at(line, capnslog.start(1)),
            capnslog.group(2),
            line.substring(capnslog.end()),
            "");
      }
    }
    Matcher raft = matchAt(RAFT, line, head.indexOf("raft2"));
    if (raft != null) {
      return new LogRecord(
          Format.CAPNSLOG,
          origin(line.substring(0, raft.start()), member),
          coarse(times.at(line, raft.start(1))),
          Level.at(line, raft.start(2)),
          "",
          line.substring(raft.end()),
          "");
    }
    // Go's HTTP server writes between zap's lines, with the standard logger.
    if (labeled != null
        && line.startsWith("http: ", GO_TIME.length())
        && TimestampParser.has(line, 0, GO_TIME)) {
      return new LogRecord(
          Format.CAPNSLOG,
          origin("", member),
          coarse(times.at(line, 0)),
          Level.WARNING,
          "",
          line.substring(GO_TIME.length()),
          "");
    }
    Matcher console = matchAt(CONSOLE, line, head.indexOf('\t'));
    if (console == null) {
      return null;
    }
    int time = line.lastIndexOf(' ', console.start()) + 1;
    return new LogRecord(
        Format.ZAP,
        origin(line.substring(0, time), member),
        times.at(line, time),
        Level.at(line, console.start(1)),
        console.group(2) == null ? "" : console.group(2),
        console.group(3),
        line.substring(console.end()));
  }

  /** Returns whether a line starts in the capnslog format. */
  static boolean isCapnslog(String line) {
    return capnslog(line, 0) != null;
  }

  private static @Nullable Matcher capnslog(String line, int time) {
    return TimestampParser.has(line, time, CAPNSLOG_TIME)
        ? matchAt(CAPNSLOG, line, time + CAPNSLOG_TIME.length())
        : null;
  }

  /**
   * Decodes a line such as {@code Aug 27 16:59:14 HOST etcd[14786]: message}, or returns null. All
   * output of a process looks like this. So the line must have a known message, unless the header
   * names etcd itself.
   *
   * @param anyMessage false to require a known message in any case
   */
  private @Nullable LogRecord journal(String line, String member, boolean anyMessage) {
    String header = SyslogHeader.of(line, PREFIX_LENGTH);
    int at = TimestampParser.find(header);
    if (at < 0 || hasClientHeader(header)) {
      return null;
    }
    String message = line.substring(header.length());
    if (TimestampParser.has(message, 0, GO_TIME)) {
      // Parse the second timestamp to learn the year, because journald's may have none. Then skip
      // it, and the package name that etcd 2 adds after it.
      times.at(message, 0);
      message = message.substring(GO_TIME.length());
      int colon = message.indexOf(": ");
      if (colon >= 0 && EtcdPackages.contains(message.substring(0, colon))) {
        message = message.substring(colon + 2);
      }
    }
    Timestamp time = times.at(line, at);
    boolean precise =
        header.substring(at, Math.min(header.length(), at + GO_TIME.length())).contains(".");
    LogRecord record =
        new LogRecord(
            Format.JOURNAL,
            origin(header, member),
            precise ? time : coarse(time),
            Level.UNKNOWN,
            "",
            message,
            "");
    return record.isRecognized() || (anyMessage && SyslogHeader.ofEtcd(header)) ? record : null;
  }

  private static @Nullable Timestamp coarse(@Nullable Timestamp time) {
    return time == null ? null : new Timestamp(time.nanos(), time.zoned(), true);
  }

  /** Parses a prefix. The member that a wrapper names, if any, replaces the one in the prefix. */
  private Origin origin(String prefix, String member) {
    Origin origin = prefixes.parse(prefix);
    return member.isEmpty() ? origin : new Origin(member, origin.program(), prefix);
  }

  /**
   * Returns whether the text has a klog or logrus header. Kubernetes and its operators use these
   * loggers. If an etcd message follows such a header, one of those programs is only quoting the
   * message. The same goes for what any Go server logs about its caller.
   */
  static boolean hasClientHeader(String text) {
    int file = text.indexOf(".go:");
    int level = text.indexOf(" level=");
    // If the value of "level" is in quotes, it is a label from logcli and not a logrus header.
    return (file >= 0 && text.startsWith("]", TimestampParser.skipDigits(text, file + 4)))
        || ForeignText.callerStart(text) >= 0
        || (level >= 0 && !text.startsWith(" level=\"", level));
  }

  /** Returns the index of a text near the start of a line, or -1 if it is not there. */
  private static int near(String line, String text) {
    return line.indexOf(text, 0, Math.min(line.length(), PREFIX_LENGTH));
  }

  private static @Nullable Matcher matchAt(Pattern pattern, String line, int at) {
    if (at < 0) {
      return null;
    }
    Matcher matcher = pattern.matcher(line).region(at, line.length());
    return matcher.lookingAt() ? matcher : null;
  }
}
