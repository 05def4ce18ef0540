package io.etcdprobe.watch.explain.log;

import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.event.LineOrder;
import io.etcdprobe.core.explain.evidence.ClientLogError;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Finds evidence about etcd in lines that are not in etcd's log format. This includes OOM kills
 * from the kernel or systemd ({@code dmesg -T}, {@code journalctl -k}), Go panics ({@code panic:
 * ...}), SIGKILL reports from systemd, and client errors about a full database or an unreachable
 * etcd.
 */
final class ForeignLines {

  private static final SearchText ETCD = SearchText.of("etcd");
  private static final SearchText PROCESS = SearchText.of("(etcd)");
  private static final SearchText KILLED = SearchText.of("ill");
  private static final SearchText KILL_PROCESS = SearchText.of("Kill process ");
  private static final SearchText KILLED_PROCESS = SearchText.of("Killed process ");
  private static final SearchText SERVICE = SearchText.of(" etcd.service: ");
  private static final SearchText KILLER = SearchText.of("OOM killer");
  private static final SearchText RESULT = SearchText.of("Failed with result 'oom-kill'");
  private static final SearchText SIGKILL = SearchText.of("code=killed, status=9/KILL");
  private static final SearchText TASK = SearchText.of("task=etcd,");
  private static final SearchText CONTAINER = SearchText.of("Task in /");
  private static final SearchText LIMIT = SearchText.of(" killed as a result of limit of /");
  private static final SearchText CLIENT_PORT = SearchText.of(":2379");
  private static final SearchText SERVER_ERROR = SearchText.of("etcdserver: ");
  private static final SearchText PYTHON = SearchText.of(", port=2379)");
  private static final SearchText STATUS = SearchText.of("failed to get etcd status: ");
  private static final SearchText NOT_A_MEMBER = SearchText.of("not a member of the etcd cluster");
  private static final SearchText HANDSHAKE =
      SearchText.of("transport: authentication handshake failed");
  private static final SearchText EXPIRED = SearchText.of("x509: certificate has expired");
  private static final SearchText ALARM = SearchText.of("alarm:NOSPACE");
  private static final SearchText EXCEEDED = SearchText.of("mvcc: database space exceeded");
  private static final SearchText PANIC = SearchText.of("panic: ");
  private static final SearchText FATAL = SearchText.of("fatal error: ");
  private static final int LONGEST_QUOTE = 200;
  private static final SearchText LOGFMT_TIME = SearchText.of("time=\"");
  private static final SearchText KERNEL = SearchText.of(" kernel: ");
  private static final SearchText KERN = SearchText.of("kern: ");
  private static final SearchText USER = SearchText.of("user: ");
  private static final SearchText SYSTEMD = SearchText.of(" systemd[");

  /** The name under which systemd logs while it prepares to run etcd. */
  private static final SearchText FORKED = SearchText.of(" (etcd)[");

  /** The maximum length of the line prefix that a tool such as syslog puts before a message. */
  private static final int PREFIX_BYTES = 100;

  /** 15 minutes. Time zone offsets are multiples of this value and differ by at most 26 hours. */
  private static final long QUARTER_NANOS = 900_000_000_000L;

  private static final int MAX_QUARTERS = 104;

  private static final int YEAR_BYTES = 5;

  /** The length of a container ID as {@code crictl ps} shows it. */
  private static final int SHORT_ID = 13;

  /**
   * Only this many lines at the start of a file are searched for client errors, because a failing
   * client repeats its error.
   */
  private static final long LINES_OF_CLIENTS = 100_000;

  /** The maximum number of bytes of a client error line that are examined. */
  private static final int MAX_CLIENT_ERROR_BYTES = 4_000;

  /**
   * A container that was killed at its memory limit.
   *
   * @param container the container ID
   */
  private record Killed(LogStream stream, long at, long number, String container) {}

  private final ZoneId zone;
  private final LineParts parts;
  private final UnaryOperator<String> writers;
  private final LogTimestamp stamp;
  private final long fromNanos;
  private final long toNanos;

  /**
   * The most recent container that the kernel killed at its memory limit. This field is reset to
   * null when a later line names the killed process.
   */
  private @Nullable Killed killed;

  private @Nullable ClientLogError client;
  private boolean untimed;

  /**
   * Creates a reader.
   *
   * @param stamp the timestamp parser, which is also used for etcd's own lines. A timestamp without
   *     a year can therefore take the year from another line.
   * @param parts the parser for line prefixes
   * @param writers maps the name in a line's prefix to the member that wrote the line. The name may
   *     be empty.
   * @param fromNanos client errors before this time, in nanoseconds since the epoch, are ignored
   * @param toNanos client errors after this time are ignored
   */
  ForeignLines(
      LogTimestamp stamp,
      LineParts parts,
      UnaryOperator<String> writers,
      long fromNanos,
      long toNanos) {
    this.zone = stamp.zone();
    this.parts = parts;
    this.writers = writers;
    this.fromNanos = fromNanos;
    this.toNanos = toNanos;
    this.stamp = stamp;
  }

  /** Resets the state before a new file is read. */
  void reset() {
    killed = null;
    client = null;
    untimed = false;
  }

  /** Returns whether the file says that etcd was killed, but has no timestamp for the kill. */
  boolean untimed() {
    return untimed;
  }

  /**
   * Compares the two timestamps of an etcd line: the one in the line prefix and etcd's own. They
   * can differ because journald omits the time zone.
   *
   * @param nanos etcd's own timestamp, in nanoseconds since the epoch
   * @return how many nanoseconds the prefix timestamp is ahead, or 0 if the prefix has no timestamp
   */
  long prefixOffset(int from, long nanos) {
    long prefix = time(parts.bytes(), from, parts.time());
    long quarters =
        prefix == LogTimestamp.NONE || stamp.zoned()
            ? 0
            : Math.round((prefix - nanos) / (double) QUARTER_NANOS);
    return Math.abs(quarters) > MAX_QUARTERS ? 0 : quarters * QUARTER_NANOS;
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
  boolean end(String source) {
    Killed last = killed;
    if (last == null) {
      return false;
    }
    last.stream.known();
    last.stream.seen(last.at, stamp.zoned());
    new LogLine(last.stream, last.at, last.at, source, last.number)
        .quoted(EventType.CONTAINER_KILLED, "", "container " + last.container);
    return true;
  }

  /** Looks for kernel messages about killed containers and for client connection errors. */
  private void note(byte[] line, int from, int to, LogStreams streams, long number) {
    int task = ByteSearch.find(line, from, Math.min(to, from + PREFIX_BYTES), CONTAINER);
    int limit = task < 0 ? -1 : ByteSearch.find(line, task, to, LIMIT);
    if (limit >= 0) {
      LogStream stream = streams.of(host(line, from, to));
      long at = time(line, from, task);
      killed =
          stream == null || at == LogTimestamp.NONE
              ? null
              : new Killed(stream, at, number, container(ByteSearch.text(line, task, limit)));
    } else if (killed != null && killsProcess(line, from, to)) {
      killed = null;
    }
    if (client == null
        && number <= LINES_OF_CLIENTS
        && (ByteSearch.find(line, from, to, CLIENT_PORT) >= 0
            || ByteSearch.find(line, from, to, PYTHON) >= 0
            || ByteSearch.find(line, from, to, EXPIRED) >= 0
            || (ByteSearch.find(line, from, to, ETCD) >= 0 && mayBeClientError(line, from, to)))
        && inTimeRange(line, from, to)) {
      String text = ByteSearch.text(line, from, Math.min(to, from + MAX_CLIENT_ERROR_BYTES));
      client = ClientLogError.of(text, number).orElse(null);
    }
  }

  /** Returns whether a line that mentions etcd may be a client error. */
  private static boolean mayBeClientError(byte[] line, int from, int to) {
    return ByteSearch.find(line, from, to, SERVER_ERROR) >= 0
        || ByteSearch.find(line, from, to, STATUS) >= 0
        || ByteSearch.find(line, from, to, NOT_A_MEMBER) >= 0
        || ByteSearch.find(line, from, to, HANDSHAKE) >= 0;
  }

  /** Returns whether a line is in the requested time range or has no timestamp. */
  boolean inTimeRange(byte[] line, int from, int to) {
    long klog = stamp.klog(line, from, to);
    long at = klog == LogTimestamp.NONE ? time(line, from, to) : klog;
    return at == LogTimestamp.NONE || (at >= fromNanos && at <= toNanos);
  }

  /** Reads a line that is not in etcd's format, and returns whether it is about etcd. */
  boolean read(byte[] line, int from, int to, LogStreams streams, String source, long number) {
    note(line, from, to, streams, number);
    EventType type = type(line, from, to);
    if (type == null) {
      HostError error = streams.program().mayBeHost() ? HostError.of(line, from, to) : null;
      return error != null && add(error, line, from, streams, source, number);
    }
    if (type == EventType.QUOTA_REACHED) {
      quota(line, from, to, streams.cluster(), source, number);
      return false;
    }
    int panic = type == EventType.DIED ? panic(line, from, to) : -1;
    String host = panic >= 0 ? parts.member(line, from, panic) : host(line, from, to);
    if (!(panic >= 0 ? streams.program().mayBeEtcd() : streams.program().mayBeHost())) {
      return false;
    }
    LogStream stream = streams.of(writers.apply(host));
    // Any Go program can panic, so attribute a panic to etcd only if the same program logged etcd
    // lines earlier.
    if (stream == null || (panic >= 0 && !(stream.isMember() && stream.runsAs(parts.program())))) {
      return false;
    }
    // For a panic, look for the timestamp only in the text before the panic message. The message
    // may contain a number, such as a page ID, that looks like a timestamp.
    long at = time(line, from, panic >= 0 ? panic : to);
    at = at == LogTimestamp.NONE ? at : ofEtcd(at, stream);
    if (panic >= 0) {
      at = at == LogTimestamp.NONE ? stream.latest() : at;
    } else if (at != LogTimestamp.NONE) {
      stream.runsEtcd();
      stream.seen(at, stamp.zoned());
    } else if (type == EventType.OUT_OF_MEMORY && killsProcess(line, from, to)) {
      // dmesg without -T shows only the seconds since boot.
      at = LineOrder.FIRST_NANOS;
      untimed = true;
      if (!stream.isMember()) {
        stream.seen(at, true);
      }
      stream.runsEtcd();
    } else {
      return false;
    }
    int begin = panic >= 0 ? panic : ByteSearch.find(line, from, to, SIGKILL);
    String quote =
        begin < 0 ? "" : ByteSearch.text(line, begin, Math.min(to, begin + LONGEST_QUOTE));
    new LogLine(stream, at, at, source, number).quoted(type, "", quote);
    return true;
  }

  /**
   * Records a disk error from the kernel or a fatal error from k3s. k3s errors matter because etcd
   * runs inside the k3s process.
   */
  private boolean add(
      HostError error, byte[] line, int from, LogStreams streams, String source, long number) {
    boolean kernel = error.type() == EventType.STORAGE_ERROR;
    int logfmt = Math.max(from, ByteSearch.find(line, from, error.header(), LOGFMT_TIME));
    String host = kernel ? host(line, from, error.header()) : parts.member(line, from, logfmt);
    LogStream stream = streams.of(writers.apply(host));
    if (stream == null) {
      return false;
    }
    long at = time(line, logfmt, error.header());
    boolean zoned = at == LogTimestamp.NONE || stamp.zoned();
    at = at == LogTimestamp.NONE ? LineOrder.FIRST_NANOS : at - (zoned ? 0 : stream.prefixOffset());
    if (!kernel) {
      stream.runsEtcd();
    }
    // A kernel line does not show that etcd was still running. It must therefore not extend the
    // period that etcd's log covers.
    if (!kernel || !stream.running()) {
      stream.known();
      stream.seen(at, zoned);
    }
    new LogLine(stream, at, at, source, number).quoted(error.type(), "", error.quote());
    return true;
  }

  /**
   * Records a client's error about a full database. The event belongs to the cluster, not to a
   * member.
   */
  private void quota(byte[] line, int from, int to, LogStream cluster, String source, long number) {
    long klog = stamp.klog(line, from, to);
    long at = klog == LogTimestamp.NONE ? time(line, from, to) : klog;
    if (at != LogTimestamp.NONE) {
      new LogLine(cluster, at, at, source, number).add(EventType.QUOTA_REACHED);
    }
  }

  private static boolean killsProcess(byte[] line, int from, int to) {
    return ByteSearch.find(line, from, to, KILL_PROCESS) >= 0
        || ByteSearch.find(line, from, to, KILLED_PROCESS) >= 0;
  }

  /**
   * Returns the short container ID from a cgroup path such as {@code
   * /kubepods/burstable/pod812/0f0f0f0f0f0f}.
   */
  private static String container(String group) {
    String id = group.substring(group.lastIndexOf('/') + 1);
    return id.length() > SHORT_ID ? id.substring(0, SHORT_ID) : id;
  }

  /** Returns the index of a panic or a fatal Go runtime error, or -1 if there is none. */
  private static int panic(byte[] line, int from, int to) {
    return ByteSearch.startsWith(line, from, to, FATAL)
        ? from
        : ByteSearch.find(line, from, Math.min(to, from + PREFIX_BYTES), PANIC);
  }

  private static @Nullable EventType type(byte[] line, int from, int to) {
    int panic = panic(line, from, to);
    int etcd = ByteSearch.find(line, from, to, ETCD);
    if ((panic == from || (panic > from && line[panic - 1] == ' '))
        // A panic that quotes an etcd error response comes from an etcd client, not from the
        // server.
        && !(etcd >= 0 && ByteSearch.find(line, panic, to, SERVER_ERROR) >= 0)) {
      return EventType.DIED;
    }
    if (etcd < 0) {
      return null;
    }
    int process = ByteSearch.find(line, Math.max(from, etcd - 1), to, PROCESS);
    if (process >= 0 && ByteSearch.find(line, from, process, KILLED) >= 0) {
      return EventType.OUT_OF_MEMORY;
    }
    boolean service =
        ByteSearch.find(line, from, to, SERVICE) >= 0
            && (ByteSearch.find(line, from, to, KILLER) >= 0
                || ByteSearch.find(line, from, to, RESULT) >= 0);
    if (service || ByteSearch.find(line, from, to, TASK) >= 0) {
      return EventType.OUT_OF_MEMORY;
    }
    if (ByteSearch.find(line, from, to, SERVICE) >= 0
        && ByteSearch.find(line, from, to, SIGKILL) >= 0) {
      return EventType.DIED;
    }
    boolean full =
        ByteSearch.find(line, from, to, ALARM) >= 0
            || ByteSearch.find(line, from, to, EXCEEDED) >= 0;
    return full ? EventType.QUOTA_REACHED : null;
  }

  /** Converts the most recently parsed timestamp to the time zone of etcd's own timestamps. */
  long ofEtcd(long at, LogStream stream) {
    return stamp.zoned() ? at : at - stream.prefixOffset();
  }

  /** Returns the first timestamp in the line. Seconds since boot do not count as a timestamp. */
  long time(byte[] line, int from, int to) {
    int end = Math.min(to, from + PREFIX_BYTES);
    for (int at = from; at < end; at++) {
      if (at == from || line[at - 1] == ' ' || line[at - 1] == '[' || line[at - 1] == '"') {
        long nanos = stamp.parse(line, at, to);
        if (nanos != LogTimestamp.NONE) {
          return dated(line, at, nanos);
        }
      }
    }
    return LogTimestamp.NONE;
  }

  /**
   * Returns the timestamp with its year taken from the line. {@code dmesg -T} writes the year after
   * the time, as in {@code [Tue Jan 25 10:36:07 2022]}.
   */
  private long dated(byte[] line, int at, long nanos) {
    int year = stamp.end() + 1;
    if (ByteSearch.digit(line[at]) || line[year + YEAR_BYTES - 1] != ']') {
      return nanos;
    }
    String text = ByteSearch.text(line, year, year + YEAR_BYTES - 1);
    if (!text.chars().allMatch(Character::isDigit)) {
      return nanos;
    }
    ZonedDateTime guessed = Instant.ofEpochSecond(nanos / 1_000_000_000L).atZone(zone);
    return guessed.withYear(Integer.parseInt(text)).toEpochSecond() * 1_000_000_000L;
  }

  /**
   * Returns the host name that syslog or talosctl writes before the message, or an empty string.
   */
  static String host(byte[] line, int from, int to) {
    int program = ByteSearch.find(line, from, to, KERNEL);
    int end = program >= 0 ? program : ByteSearch.find(line, from, to, SYSTEMD);
    end = end >= 0 ? end : ByteSearch.find(line, from, to, FORKED);
    if (end > from) {
      int begin = end;
      while (begin > from && line[begin - 1] != ' ') {
        begin--;
      }
      return ByteSearch.text(line, begin, end);
    }
    int space = ByteSearch.find(line, from, to, (byte) ' ');
    return space > from
            && line[space - 1] == ':'
            && (ByteSearch.startsWith(line, space + 1, to, KERN)
                || ByteSearch.startsWith(line, space + 1, to, USER))
        ? ByteSearch.text(line, from, space - 1)
        : "";
  }
}
