package io.etcdprobe.logs.log;

import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.LineOrder;
import io.etcdprobe.core.incident.evidence.ClientLogError;
import io.etcdprobe.logs.log.LogRecord.Origin;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds evidence about etcd in lines that are not in etcd's log format. This includes OOM kills
 * from the kernel or systemd ({@code dmesg -T}, {@code journalctl -k}), Go panics ({@code panic:
 * ...}), SIGKILL reports from systemd, and client errors about a full database or an unreachable
 * etcd.
 */
final class ForeignLines {

  private static final String SERVICE = " etcd.service: ";
  private static final String NO_DESCRIPTOR = ": accept4: too many open files";
  private static final String SIGKILL = "code=killed, status=9/KILL";
  private static final String SERVER_ERROR = "etcdserver: ";

  /** Texts of a client's error in a line that mentions etcd. See {@link ClientLogError}. */
  private static final List<String> CLIENT_ERRORS_WITH_ETCD =
      List.of(
          SERVER_ERROR,
          "failed to get etcd status: ",
          "not a member of the etcd cluster",
          "transport: authentication handshake failed");

  /** The programs that follow the host in a syslog header. systemd is "(etcd)" after its fork. */
  private static final List<String> HOST_PROGRAMS = List.of(" kernel: ", " systemd[", " (etcd)[");

  private static final int LONGEST_QUOTE = 200;

  /** The maximum length of the line prefix that a tool such as syslog puts before a message. */
  private static final int PREFIX_LENGTH = 100;

  /** The length of a container ID as {@code crictl ps} shows it. */
  private static final int SHORT_ID = 13;

  /**
   * Only this many lines at the start of a file are searched for client errors, because a failing
   * client repeats its error.
   */
  private static final long LINES_OF_CLIENTS = 100_000;

  /** The maximum number of characters of a client error line that are examined. */
  private static final int LONGEST_CLIENT_ERROR = 4_000;

  /**
   * A container that was killed at its memory limit.
   *
   * @param container the container ID
   */
  private record Killed(LogStream stream, Timestamp time, long number, String container) {}

  private final LogFile file;
  private final LogStreams streams;
  private final LinePrefix prefixes = new LinePrefix();

  /**
   * The most recent container that the kernel killed at its memory limit. This field is reset to
   * null when a later line names the killed process.
   */
  private @Nullable Killed killed;

  /** The number of the latest line that was not in etcd's format. */
  private long lastNumber;

  private @Nullable ClientLogError client;
  private boolean untimed;

  ForeignLines(LogFile file, LogStreams streams) {
    this.file = file;
    this.streams = streams;
  }

  /** Returns whether the file says that etcd was killed, but has no timestamp for the kill. */
  boolean untimed() {
    return untimed;
  }

  /** Returns the first client error in the file, or null if there is none. */
  @Nullable ClientLogError client() {
    return client;
  }

  /**
   * Finishes a file. Reports a killed container if the file ends before the killed process is
   * named.
   *
   * <p>The kernel first logs the container, and names the process a few lines later. If the user's
   * excerpt ends between these lines, the user must be asking about that container.
   *
   * @return whether the file ends with a killed container
   */
  boolean end() {
    Killed last = killed;
    if (last == null) {
      return false;
    }
    last.stream.known();
    last.stream.seen(last.time.nanos(), last.time.zoned());
    line(last.stream, last.time.nanos(), last.number)
        .quoted(EventType.CONTAINER_KILLED, "", "container " + last.container);
    return true;
  }

  /** Reads a line that is not in etcd's format, and returns whether it is about etcd. */
  boolean read(LogRecord record, long number) {
    String line = record.message();
    noteKilledContainer(record, number);
    noteClientError(line, number);
    int panic = panic(line, number > lastNumber + 1);
    lastNumber = number;
    if (panic >= 0) {
      return streams.program().mayBeEtcd() && panicked(record, panic, number);
    }
    EventType type =
        line.contains("etcd") || ClientLogError.namesEndpoint(line) || line.contains(NO_DESCRIPTOR)
            ? type(line)
            : null;
    if (type == EventType.QUOTA_REACHED) {
      // A client's error about a full database belongs to the cluster, not to a member.
      Timestamp time = file.time(line);
      // k3s logs its own lines between etcd's, and without a time on a terminal.
      LogStream beside = time == null ? streams.of(record, "") : null;
      if (time != null) {
        line(streams.cluster(), time.nanos(), number).add(type);
      } else if (beside != null && beside.isMember()) {
        line(beside, beside.latest(), number).add(type);
      }
      return false;
    }
    if (!streams.program().mayBeHost()) {
      return false;
    }
    if (type != null) {
      return killed(record, type, number);
    }
    HostError error = HostError.of(line);
    return error != null && failed(record, error, number);
  }

  private void noteKilledContainer(LogRecord record, long number) {
    String line = record.message();
    int task = near(line, "Task in /");
    int limit = task < 0 ? -1 : line.indexOf(" killed as a result of limit of /", task);
    if (limit >= 0) {
      LogStream stream = streams.of(record, host(line));
      Timestamp time = file.time(line.substring(0, task));
      // The cgroup path ends with the ID, as in /kubepods/burstable/pod812/0f0f0f0f0f0f.
      int id = line.lastIndexOf('/', limit) + 1;
      killed =
          stream == null || time == null
              ? null
              : new Killed(
                  stream, time, number, line.substring(id, Math.min(limit, id + SHORT_ID)));
    } else if (killed != null && killsProcess(line)) {
      killed = null;
    }
  }

  private void noteClientError(String line, long number) {
    if (client == null
        && number <= LINES_OF_CLIENTS
        && (ClientLogError.namesEndpoint(line)
            || line.contains("x509: certificate has expired")
            || (line.contains("etcd") && CLIENT_ERRORS_WITH_ETCD.stream().anyMatch(line::contains)))
        && file.inTimeRange(line)) {
      String text = line.substring(0, Math.min(line.length(), LONGEST_CLIENT_ERROR));
      client = ClientLogError.of(text, number).orElse(null);
    }
  }

  /** Records a panic, given the index of its message. */
  private boolean panicked(LogRecord record, int panic, long number) {
    Origin origin = prefixes.parse(record.message().substring(0, panic));
    LogStream stream = streams.of(record, origin.member());
    // Any Go program can panic, so attribute a panic to etcd only if the same program logged etcd
    // lines earlier.
    if (stream == null || !stream.isMember() || !stream.runsAs(origin.program())) {
      return false;
    }
    // Look for the timestamp only in the prefix. The message may contain a number, such as a page
    // ID, that looks like a timestamp.
    Timestamp time = file.time(origin.prefix());
    line(stream, time == null ? stream.latest() : stream.ofPrefix(time), number)
        .quoted(EventType.DIED, "", quote(record.message(), panic));
    return true;
  }

  /** Records that the kernel or systemd killed etcd. */
  private boolean killed(LogRecord record, EventType type, long number) {
    String line = record.message();
    LogStream stream = streams.of(record, host(line));
    Timestamp time = file.time(line);
    // dmesg without -T shows only the seconds since boot.
    if (stream == null || (time == null && !killsProcess(line))) {
      return false;
    }
    long at = time == null ? LineOrder.FIRST_NANOS : stream.ofPrefix(time);
    untimed |= time == null;
    if (time != null || !stream.isMember()) {
      stream.seen(at, time == null || time.zoned());
    }
    stream.runsEtcd();
    line(stream, at, number).quoted(type, "", quote(line, line.indexOf(SIGKILL)));
    return true;
  }

  /**
   * Records a disk error from the kernel or a fatal error from k3s. k3s errors matter because etcd
   * runs inside the k3s process.
   */
  private boolean failed(LogRecord record, HostError error, long number) {
    boolean kernel = error.type() == EventType.STORAGE_ERROR;
    String header = error.header();
    int logfmt = Math.max(0, header.indexOf("time=\""));
    LogStream stream =
        streams.of(
            record, kernel ? host(header) : prefixes.parse(header.substring(0, logfmt)).member());
    if (stream == null) {
      return false;
    }
    Timestamp time = file.time(header.substring(logfmt));
    long at = time == null ? LineOrder.FIRST_NANOS : stream.ofPrefix(time);
    if (!kernel) {
      stream.runsEtcd();
    }
    // A kernel line does not show that etcd was still running. It must therefore not extend the
    // period that etcd's log covers.
    if (!kernel || !stream.running()) {
      stream.known();
      stream.seen(at, time == null || time.zoned());
    }
    line(stream, at, number).quoted(error.type(), "", error.quote());
    return true;
  }

  private LogLine line(LogStream stream, long at, long number) {
    return new LogLine(stream, at, at, file.source(), number);
  }

  private static String quote(String line, int from) {
    return from < 0 ? "" : line.substring(from, Math.min(line.length(), from + LONGEST_QUOTE));
  }

  private static boolean killsProcess(String line) {
    return line.contains("Kill process ") || line.contains("Killed process ");
  }

  /**
   * Returns the index of a panic or a fatal Go runtime error, or -1 if there is none.
   *
   * @param afterEtcd whether etcd wrote the line before it
   */
  private static int panic(String line, boolean afterEtcd) {
    int at = line.startsWith("fatal error: ") ? 0 : near(line, "panic: ");
    // Only a client quotes etcd's response. If it shares etcd's output, it embeds etcd and ends it.
    return (at == 0 || line.startsWith(" ", at - 1))
            && (afterEtcd || line.indexOf(SERVER_ERROR, at) < 0)
            && !LineDecoder.hasClientHeader(line.substring(0, at))
        ? at
        : -1;
  }

  /** Returns the event in a line that mentions etcd, or null if there is none. */
  private static @Nullable EventType type(String line) {
    if (line.contains("2379" + NO_DESCRIPTOR) || line.contains("2380" + NO_DESCRIPTOR)) {
      return EventType.DESCRIPTORS_EXHAUSTED;
    }
    int process = line.indexOf("(etcd)");
    // Only the kernel and systemd report a kill. Kubernetes logs names that anyone can choose.
    boolean ofHost = !LineDecoder.hasClientHeader(line);
    boolean service = ofHost && line.contains(SERVICE);
    if ((ofHost && ((process >= 0 && killsProcess(line)) || line.contains("task=etcd,")))
        || (service
            && (line.contains("OOM killer") || line.contains("Failed with result 'oom-kill'")))) {
      return EventType.OUT_OF_MEMORY;
    }
    if (service && line.contains(SIGKILL)) {
      return EventType.DIED;
    }
    return (line.contains("larm") && (line.contains(":NOSPACE") || line.contains(": NOSPACE")))
            || line.contains("mvcc: database space exceeded")
        ? EventType.QUOTA_REACHED
        : null;
  }

  private static int near(String line, String text) {
    return line.indexOf(text, 0, Math.min(line.length(), PREFIX_LENGTH));
  }

  /**
   * Returns the host name that syslog or talosctl writes before the message, or an empty string.
   */
  static String host(String line) {
    for (String program : HOST_PROGRAMS) {
      int end = line.indexOf(program);
      if (end > 0) {
        return line.substring(line.lastIndexOf(' ', end - 1) + 1, end);
      }
    }
    int colon = line.indexOf(' ') - 1;
    return line.startsWith(": kern: ", colon) || line.startsWith(": user: ", colon)
        ? line.substring(0, colon)
        : "";
  }
}
