package io.etcdprobe.logs.log;

import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.LineOrder;
import io.etcdprobe.logs.catalog.ErrorEntry.Writer;
import io.etcdprobe.logs.catalog.LogMessage;
import io.etcdprobe.logs.catalog.MessageCatalog;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads why etcd did not start from lines that are not in etcd's log format. They come from
 * systemd, the container runtime, the scripts of the Bitnami image, or etcd itself before its
 * logger is set up. Not thread-safe.
 */
final class StartFailures {

  /** A line is examined only if one of these texts is near its start. */
  private static final List<String> MARKERS =
      List.of("etcd", "Error: ", "exec ", "panic: ", "flag ");

  private static final int MARKER_LENGTH = 160;
  private static final int LONGEST_LINE = 600;

  private static final Pattern COLOR = Pattern.compile("\u001b\\[[0-9;]*m");

  /** Matches the prefix of the kubelet, docker logs -t, kubectl logs --prefix or Docker Compose. */
  private static final Pattern PREFIX =
      Pattern.compile(
          "(\\[pod/\\S+] |\\S+ +\\| )?(\\d{4}-\\d\\d-\\d\\dT\\S+ (std(err|out) [FP] )?)?");

  private static final Pattern SCRIPT =
      Pattern.compile("etcd \\d\\d:\\d\\d:\\d\\d\\.\\d+ +([A-Z]+) *==> (.*)");

  /** Matches an error that ends a container's process before or outside of etcd's logger. */
  private static final Pattern PROCESS =
      Pattern.compile(
          "panic: |flag provided but not defined: |invalid (boolean )?value .* for (flag )?-"
              + "|exec \\S+: |\\S+ exec user process caused");

  private static final Pattern RUNTIME = Pattern.compile("exec \\S*/etcd: ");
  private static final String TIMED_OUT = "start operation timed out";
  private static final String UNIT = "etcd.service: ";

  private static final Pattern NOT_RUN =
      Pattern.compile("Failed at step |Failed to load environment files");

  /** Matches the lines after which no process of the unit runs. */
  private static final Pattern INACTIVE =
      Pattern.compile("Deactivated successfully|Succeeded|Failed with result|Scheduled restart");

  private static final String COMMAND_FAILED = "Control process exited, code=exited";

  /**
   * Matches any exit but a clean one: status 0, or SIGHUP, SIGINT, SIGPIPE or SIGTERM (see
   * SuccessExitStatus in systemd.service(5)). A wrapper reports SIGINT and SIGTERM as 130 and 143.
   */
  private static final Pattern EXITED =
      Pattern.compile(
          "Main process exited, code=(?!exited, status=(0|130|143)\\b|killed,"
              + " status=(1|2|13|15)/)");

  private record Failure(LogLine line, String quote) {}

  private record Unleveled(String message, long number) {}

  private final LogFile file;
  private final LogStreams streams;
  private final LinePrefix prefixes = new LinePrefix();

  /** The members whose start script is running. */
  private final Set<LogStream> preparing = new HashSet<>();

  /** The latest error of each start script. It is fatal unless the script goes on. */
  private final Map<LogStream, Failure> pending = new LinkedHashMap<>();

  /** The last line of etcd on each host, if it has no level and no line of systemd followed. */
  private final Map<String, Unleveled> last = new HashMap<>();

  /** The hosts whose unit has ended, and where etcd has logged nothing since. */
  private final Set<String> inactive = new HashSet<>();

  /** The previous line, if it is short and in no known format. */
  private @Nullable Unleveled plain;

  /** An exit without a time or a reason, which the rest of a short excerpt may still give. */
  private @Nullable Failure bareExit;

  private boolean bare;
  private final boolean usage;
  private boolean untimed;

  StartFailures(LogFile file, LogStreams streams) {
    this.file = file;
    this.streams = streams;
    this.usage = file.head().contains("etcd [flags]");
  }

  /** Finishes a file, and returns the number of errors with which start scripts ended. */
  int end() {
    pending.values().forEach(this::add);
    return pending.size();
  }

  /** Adds an exit that no line of the file has explained, and returns how many there were. */
  int endExcerpt() {
    Failure exit = bareExit;
    return exit != null && (exit.line.writer().died() || add(exit)) ? 1 : 0;
  }

  /** Returns whether systemd's lines have no prefix, as with {@code journalctl -o cat}. */
  boolean bare() {
    return bare;
  }

  /** Returns whether the file has a failure whose time is unknown. */
  boolean untimed() {
    return untimed;
  }

  /**
   * Notes a line of etcd. In the journal, the lines of etcd 3.4 have no level, so only the exit
   * that follows shows that an error was fatal.
   */
  void ofEtcd(LogRecord record, @Nullable LogMessage row, long number) {
    inactive.remove(record.origin().member());
    if (record.format() == LogRecord.Format.JOURNAL) {
      String own = row == null ? record.message() : row.ownPart(record.message());
      last.put(record.origin().member(), new Unleveled(own, number));
    } else {
      last.remove(record.origin().member());
    }
  }

  /** Reads a line, and returns whether it shows that etcd failed. */
  boolean read(LogRecord record, long number) {
    String line = record.message();
    Unleveled before = plain;
    plain = line.length() > LONGEST_LINE ? null : new Unleveled(line, number);
    if (!streams.program().mayBeEtcd() || !marked(line)) {
      return false;
    }
    String raw = line.substring(0, Math.min(line.length(), LONGEST_LINE));
    String text = COLOR.matcher(raw).replaceAll("").strip();
    int unit = text.startsWith(UNIT) ? 0 : text.indexOf(" " + UNIT);
    if (unit >= 0) {
      String message = text.substring(text.indexOf(UNIT, unit) + UNIT.length());
      if (text.startsWith(UNIT) && record.origin().prefix().isEmpty()) {
        bare = true;
        // Without prefixes, only its place shows that the previous line is etcd's.
        if (before != null && before.number == number - 1 && !before.message.startsWith(UNIT)) {
          LogMessage row = MessageCatalog.find(before.message);
          last.put(
              "",
              new Unleveled(
                  row == null ? before.message : row.ownPart(before.message), before.number));
        }
      }
      return systemd(message, record, number);
    }
    Matcher matcher = PREFIX.matcher(text);
    String prefix = matcher.lookingAt() ? matcher.group() : "";
    String message = text.substring(prefix.length());
    Matcher script = SCRIPT.matcher(message);
    boolean ofScript = script.matches();
    boolean ofProcess = PROCESS.matcher(message).lookingAt();
    if (!ofScript && !ofProcess && !message.startsWith("Error: ")) {
      return false;
    }
    LogStream stream = streams.of(record, prefixes.parse(prefix).member());
    if (stream == null) {
      return false;
    }
    LogLine at = at(stream, file.time(prefix), number);
    if (ofScript) {
      return script(at, script.group(1), script.group(2));
    }
    if (!ofProcess) {
      // The script calls etcdctl, which writes its errors in this form.
      return preparing.contains(stream) && script(at, "ERROR", message.split(": ", 2)[1]);
    }
    boolean ofEtcd =
        streams.program() == Program.ETCD
            || prefix.contains("/etcd] ")
            || RUNTIME.matcher(message).lookingAt()
            // Without a prefix that names another container, the line continues the member's log.
            || ((usage || (stream.isMember() && !prefix.startsWith("[pod/")))
                && message.contains("flag "));
    return ofEtcd && add(new Failure(at, message));
  }

  private static boolean marked(String line) {
    for (String marker : MARKERS) {
      int at = line.indexOf(marker, 0, Math.min(line.length(), MARKER_LENGTH));
      if (at >= 0) {
        return !LineDecoder.hasClientHeader(line.substring(0, at));
      }
    }
    return false;
  }

  private boolean systemd(String message, LogRecord record, long number) {
    String line = record.message();
    String named = record.origin().member();
    String host = named.isEmpty() ? ForeignLines.host(line) : named;
    Unleveled error = last.remove(host);
    if (INACTIVE.matcher(message).lookingAt()) {
      inactive.add(host);
    }
    // While etcd runs, the same line is about ExecStop or ExecReload.
    boolean beforeStart = message.startsWith(COMMAND_FAILED) && inactive.contains(host);
    if (EXITED.matcher(message).lookingAt() && file.inTimeRange(line)) {
      return addExit(message, record, number, error);
    }
    boolean late = message.contains(TIMED_OUT);
    LogStream stream =
        late || beforeStart || NOT_RUN.matcher(message).lookingAt()
            ? streams.of(record, ForeignLines.host(line))
            : null;
    if (stream != null && late) {
      at(stream, file.time(line), number).add(EventType.START_TIMEOUT);
      return true;
    }
    return stream != null && add(new Failure(at(stream, file.time(line), number), message));
  }

  /**
   * Adds an exit that is not clean, unless etcd has logged that exit. It quotes etcd's last line if
   * that is a known error, or else systemd's message.
   */
  private boolean addExit(String message, LogRecord exit, long number, @Nullable Unleveled error) {
    LogStream stream = streams.of(exit, ForeignLines.host(exit.message()));
    if (stream == null) {
      return false;
    }
    Timestamp time = file.time(exit.message());
    if (error != null && MessageCatalog.contains(Writer.ANY, error.message)) {
      add(new Failure(at(stream, time, error.number), error.message));
    } else if (time == null && !stream.isMember()) {
      bareExit = new Failure(at(stream, null, number), message);
      return false;
    } else if (!stream.died()) {
      add(new Failure(at(stream, time, number), message));
    }
    stream.reaped();
    return true;
  }

  private boolean script(LogLine line, String level, String message) {
    LogStream stream = line.writer();
    if (level.equals("ERROR")) {
      pending.put(stream, new Failure(line, "start script failed: " + message));
      return false;
    }
    if (message.contains("** Starting etcd **")) {
      preparing.remove(stream);
    } else {
      preparing.add(stream);
    }
    Failure last = message.startsWith("Stopping etcd") ? null : pending.remove(stream);
    boolean again = message.isBlank() || message.matches(".*(Welcome to|Starting etcd setup).*");
    return last != null && again && add(last);
  }

  /** Returns a line at its own time, or else at the time of the member's previous line. */
  private LogLine at(LogStream stream, @Nullable Timestamp time, long number) {
    long at =
        time == null ? Math.max(LineOrder.FIRST_NANOS, stream.latest()) : stream.ofPrefix(time);
    return new LogLine(stream, at, at, file.source(), number);
  }

  private boolean add(Failure failure) {
    LogLine line = failure.line;
    untimed |= LineOrder.is(line.at());
    line.writer().runsEtcd();
    line.writer().seen(line.at(), true);
    line.quoted(EventType.DIED, "", LogRecord.plain(failure.quote));
    return true;
  }
}
