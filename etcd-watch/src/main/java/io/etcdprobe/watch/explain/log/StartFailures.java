package io.etcdprobe.watch.explain.log;

import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.event.LineOrder;
import io.etcdprobe.watch.explain.input.Program;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads why etcd did not start from lines that are not in etcd's log format. They come from
 * systemd, the container runtime, the scripts of the Bitnami image, or etcd itself before its
 * logger is set up. Not thread-safe.
 */
final class StartFailures {

  /** A line is examined only if one of these texts is near its start. */
  private static final List<SearchText> MARKERS =
      Stream.of("etcd", "Error: ", "exec ", "panic: ", "flag ").map(SearchText::of).toList();

  private static final int MARKER_BYTES = 160;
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
  private static final String UNIT = "etcd.service: ";

  private static final Pattern NOT_RUN =
      Pattern.compile("Failed at step |Failed to load environment files");

  /** Matches an exit with an error. Statuses over 128 come from a signal or from systemd itself. */
  private static final Pattern EXITED =
      Pattern.compile("Main process exited, code=exited, status=[12]/");

  private record Failure(LogLine line, String quote) {}

  private final LogStreams streams;
  private final ForeignLines foreign;
  private final LineParts parts;
  private final FirstError errors;
  private final UnaryOperator<String> writers;

  /** The members whose start script is running. */
  private final Set<LogStream> preparing = new HashSet<>();

  /** The latest error of each start script. It is fatal unless the script goes on. */
  private final Map<LogStream, Failure> pending = new LinkedHashMap<>();

  private String source = "";
  private boolean usage;
  private boolean untimed;

  /**
   * Creates a reader.
   *
   * @param writers maps the name in a line's prefix to the member that wrote the line
   */
  StartFailures(
      LogStreams streams,
      ForeignLines foreign,
      LineParts parts,
      FirstError errors,
      UnaryOperator<String> writers) {
    this.streams = streams;
    this.foreign = foreign;
    this.parts = parts;
    this.errors = errors;
    this.writers = writers;
  }

  /** Starts a new file that begins with the given text. */
  void file(String name, String head) {
    source = name;
    usage = head.contains("etcd [flags]");
    untimed = false;
    preparing.clear();
    pending.clear();
  }

  /** Finishes a file, and returns the number of errors with which start scripts ended. */
  int end() {
    pending.values().forEach(this::add);
    return pending.size();
  }

  /** Returns whether the file has a failure whose time is unknown. */
  boolean untimed() {
    return untimed;
  }

  /** Reads a line, and returns whether it shows that etcd failed. */
  boolean read(byte[] line, int from, int to, long number) {
    if (!streams.program().mayBeEtcd() || !marked(line, from, Math.min(to, from + MARKER_BYTES))) {
      return false;
    }
    String raw = ByteSearch.text(line, from, Math.min(to, from + LONGEST_LINE));
    String text = COLOR.matcher(raw).replaceAll("").strip();
    int unit = text.startsWith(UNIT) ? 0 : text.indexOf(" " + UNIT);
    if (unit >= 0) {
      String message = text.substring(text.indexOf(UNIT, unit) + UNIT.length());
      return systemd(message, line, from, to, number);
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
    byte[] bytes = (prefix + " ".repeat(LineSplitter.SLACK)).getBytes(StandardCharsets.UTF_8);
    int end = bytes.length - LineSplitter.SLACK;
    LogStream stream = streams.of(writers.apply(parts.member(bytes, 0, end)));
    if (stream == null) {
      return false;
    }
    LogLine at = at(stream, foreign.time(bytes, 0, end), number);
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

  private static boolean marked(byte[] line, int from, int to) {
    for (SearchText marker : MARKERS) {
      int at = ByteSearch.find(line, from, to, marker);
      if (at >= 0) {
        return !LineParts.hasClientHeader(line, from, at);
      }
    }
    return false;
  }

  private boolean systemd(String message, byte[] line, int from, int to, long number) {
    if (EXITED.matcher(message).lookingAt() && foreign.inTimeRange(line, from, to)) {
      errors.exited(number, message);
      return true;
    }
    LogStream stream =
        NOT_RUN.matcher(message).lookingAt()
            ? streams.of(writers.apply(ForeignLines.host(line, from, to)))
            : null;
    return stream != null
        && add(new Failure(at(stream, foreign.time(line, from, to), number), message));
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
  private LogLine at(LogStream stream, long time, long number) {
    long at =
        time == LogTimestamp.NONE
            ? Math.max(LineOrder.FIRST_NANOS, stream.latest())
            : foreign.ofEtcd(time, stream);
    return new LogLine(stream, at, at, source, number);
  }

  private boolean add(Failure failure) {
    LogLine line = failure.line;
    untimed |= LineOrder.is(line.at());
    line.writer().runsEtcd();
    line.writer().seen(line.at(), true);
    line.quoted(EventType.DIED, "", LineFields.plain(failure.quote));
    return true;
  }
}
