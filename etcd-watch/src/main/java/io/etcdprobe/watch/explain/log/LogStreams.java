package io.etcdprobe.watch.explain.log;

import io.etcdprobe.core.explain.event.EventStore;
import io.etcdprobe.core.explain.evidence.MemberCoverage;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.watch.explain.input.LogName;
import io.etcdprobe.watch.explain.input.Program;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Distinguishes the members that wrote the lines of all logs. */
final class LogStreams {

  /** Ends the key of events of lines that name no member, but stand near some that do. */
  static final String NEARBY = " (nearby)";

  /** Ends the key of events of lines that name no member, at the beginning of a section. */
  private static final String SECTION = " (section)";

  /** Lines of one member may be out of order by this. */
  private static final long BACK_NANOS = 1_000_000_000L;

  /** Members in all files. */
  private static final int MOST = 256;

  /** An identifier has 16 digits, or a few less. Words such as "added" are hexadecimal, too. */
  static final int ID_DIGITS = 10;

  private final EventStore events;
  private final long fromNanos;
  private final long toNanos;
  private final Map<String, LogStream> streams = new LinkedHashMap<>();

  /** The file that each stream was first seen in, by the stream's key. */
  private final Map<String, LogName> files = new HashMap<>();

  private final LogStream cluster;

  /** Whose line was the last one of each log that several members wrote, by the log's key. */
  private final Map<String, LogStream> latest = new HashMap<>();

  /** Members that wrote into the log before the one that does now. */
  private final Set<LogStream> left = new HashSet<>();

  /** Logs in which the lines of several members alternate, and no prefix names the member. */
  private final Set<String> mixed = new HashSet<>();

  /** Sections that begin with lines that name no member, and the member that the next one names. */
  private final Map<String, String> sections = new HashMap<>();

  /** The section that is being read, until a line names its member. */
  private String open = "";

  private long latestNanos;
  private boolean identified;
  private LogName name = LogName.of("");
  private Program section = Program.UNKNOWN;
  private @Nullable LogStream current;
  private String currentOrigin = "";

  LogStreams(EventStore events, long fromNanos, long toNanos) {
    this.events = events;
    this.fromNanos = fromNanos;
    this.toNanos = toNanos;
    this.cluster = new LogStream(Finding.CLUSTER, "", events, fromNanos, toNanos);
  }

  /**
   * Begins a file.
   *
   * @param path with all folders that are known
   */
  void file(String path) {
    // A bundle has more logs of other programs in etcd's format than there is room for members.
    streams.values().removeIf(stream -> !stream.isMember());
    latest.values().removeIf(stream -> !stream.isMember());
    files.keySet().retainAll(streams.keySet());
    name = LogName.of(path);
    section = Program.UNKNOWN;
    current = null;
    left.clear();
    open = "";
    latestNanos = 0;
  }

  /** Adds the members of other logs. No more lines of those logs may follow. */
  void merge(LogStreams other) {
    streams.putAll(other.streams);
    files.putAll(other.files);
    mixed.addAll(other.mixed);
    sections.putAll(other.sections);
  }

  /** Begins a section of the file, under a heading that may name its program. */
  void section(Program program) {
    section = program;
  }

  /** Returns the program that wrote the current section or file. */
  Program program() {
    return section == Program.UNKNOWN ? name.program() : section;
  }

  /** Returns the stream for what clients log about the cluster as a whole. It is no member. */
  LogStream cluster() {
    return cluster;
  }

  /**
   * The member whose line it is, as far as the file's name and what stands before the line show;
   * null if there are too many.
   */
  @Nullable LogStream of(String prefix) {
    // The log of one container has one writer, even where its first line is cut off.
    String origin = name.program() == Program.ETCD ? "" : prefix;
    identified = false;
    LogStream known = current;
    if (known != null && origin.equals(currentOrigin)) {
      return known;
    }
    String log = log(origin);
    LogStream stream = latest.get(log);
    if (stream == null) {
      stream = stream(log, origin.isEmpty() || origin.equals("localhost") ? name.label() : origin);
    }
    return stream == null ? null : taken(origin, stream);
  }

  private String log(String origin) {
    return origin.isEmpty() ? name.key() : name.key() + " " + origin;
  }

  private @Nullable LogStream stream(String key, String label) {
    LogStream stream = streams.get(key);
    if (stream == null && streams.size() < MOST) {
      stream = new LogStream(key, label, events, fromNanos, toNanos);
      streams.put(key, stream);
      files.put(key, name);
    }
    return stream;
  }

  private LogStream taken(String origin, LogStream stream) {
    latest.put(log(origin), stream);
    current = stream;
    currentOrigin = origin;
    return stream;
  }

  /** The member that begins with this identifier. One that was replaced keeps its name. */
  LogStream begun(LogStream stream, String id) {
    LogStream begun = withId(stream, id);
    if (begun.hasName("")) {
      begun.name(stream.name());
    }
    return begun;
  }

  /** The member with this identifier, which the line of another one may contain. */
  LogStream withId(LogStream stream, String id) {
    identified |= !id.isEmpty();
    if (id.length() < ID_DIGITS || stream.hasId(id)) {
      return stream;
    }
    return other(stream, id);
  }

  /** The member with this name, which the line of another one may contain. */
  LogStream withName(LogStream stream, String member) {
    identified |= !member.isEmpty();
    return member.isEmpty() || stream.hasName(member) ? stream : other(stream, member);
  }

  /** Another member wrote into the same log, or behind it. */
  private LogStream other(LogStream stream, String member) {
    String log = log(currentOrigin);
    String label = name.program() == Program.ETCD ? name.label() : "";
    LogStream other =
        streams.values().stream()
            .filter(each -> each.is(member))
            .filter(each -> isIn(log, each.key()))
            .findFirst()
            .orElseGet(() -> stream(log + " " + member, label));
    if (other == null) {
      return stream;
    }
    left.add(stream);
    if (left.contains(other)) {
      mixed.add(log);
    }
    return taken(currentOrigin, other);
  }

  /**
   * Sets the key under which the events of a member's next line stand. If nothing before a line and
   * nothing in it names a member, it may be the next member's where the time goes back: there the
   * log of another one begins.
   */
  void at(LogStream stream, long at) {
    if (identified && !open.isEmpty()) {
      sections.put(open, stream.key());
      open = "";
    } else if (!identified
        && currentOrigin.isEmpty()
        && latestNanos - at > BACK_NANOS
        && sections.size() < MOST) {
      open = name.key() + " section " + sections.size() + SECTION;
      sections.put(open, "");
    }
    latestNanos = at;
    stream.writer(identified ? stream.key() : open.isEmpty() ? stream.nearbyKey() : open);
  }

  /**
   * Whose an event is.
   *
   * @param names gives the name for the key of a member
   * @return {@link MemberCoverage#UNKNOWN} if the log has lines of several members in turns
   */
  String member(String key, UnaryOperator<String> names) {
    String member = key;
    if (key.endsWith(NEARBY)) {
      member = key.substring(0, key.length() - NEARBY.length());
    } else if (key.endsWith(SECTION)) {
      member = section(key);
    } else {
      return names.apply(key);
    }
    return member.isEmpty() || isMixed(member) ? MemberCoverage.UNKNOWN : names.apply(member);
  }

  /** The key of the member whose section it is; empty if it may be any of several. */
  private String section(String key) {
    String member = sections.getOrDefault(key, "");
    if (!member.isEmpty()) {
      return member;
    }
    String log = key.substring(0, key.indexOf(" section "));
    List<String> members = streams.keySet().stream().filter(each -> isIn(log, each)).toList();
    return members.size() == 1 ? members.getFirst() : "";
  }

  private boolean isMixed(String key) {
    return mixed.stream().anyMatch(log -> isIn(log, key));
  }

  /** Whether a key is that of a log, or of a member in it. */
  private static boolean isIn(String log, String key) {
    return key.equals(log) || key.startsWith(log + " ");
  }

  /** Whether the lines of several members alternate in the file that was read last. */
  boolean mixed() {
    return mixed.stream().anyMatch(log -> isIn(name.key(), log));
  }

  /** Whether any log would show an election. */
  boolean showElections() {
    return streams.values().stream().anyMatch(LogStream::showsElections);
  }

  /** Returns the logs of members, in the order in which they were read. */
  List<MemberLogs.Log> logs() {
    return streams.values().stream()
        .filter(LogStream::isMember)
        .map(stream ->
            new MemberLogs.Log(
                stream.summary(),
                Objects.requireNonNull(files.get(stream.key())),
                stream.cluster(),
                stream.running(),
                stream.added()))
        .toList();
  }
}
