package io.etcdprobe.logs.log;

import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.incident.event.EventStore;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import io.etcdprobe.logs.catalog.LineRule;
import io.etcdprobe.logs.catalog.LogMessage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Determines which member wrote each line, across all logs. */
final class LogStreams {

  /**
   * Each event is stored with a key that identifies the member that logged it. This suffix is added
   * to the key when the member is known only from nearby lines, not from the event's own line.
   */
  static final String NEARBY = " (nearby)";

  /**
   * Each event is stored with a key that identifies the member that logged it. This suffix marks a
   * key whose member is not yet known. It is used for lines that name no member and come after a
   * backward jump in time. Another member's log may start at such a jump.
   */
  private static final String SECTION = " (section)";

  /** A member's timestamps may go backward by up to this much and still count as one log. */
  private static final long BACK_NANOS = 1_000_000_000L;

  /**
   * The maximum number of {@link LogStream}s across all files. Each log has one stream per member.
   */
  private static final int MAX_STREAMS = 256;

  /**
   * The minimum length of an ID. An ID usually has 16 hex digits. The minimum prevents a word such
   * as "added", which consists of hex digits, from being read as an ID.
   */
  static final int ID_DIGITS = 10;

  private final EventStore events;
  private final long fromNanos;
  private final long toNanos;
  private final Map<String, LogStream> streams = new LinkedHashMap<>();

  /** Maps the key of each {@link LogStream} to the file in which the stream was first seen. */
  private final Map<String, LogName> files = new HashMap<>();

  private final LogStream cluster;

  /**
   * Maps the key of each log to the member that wrote its latest line. Several members may share a
   * log.
   */
  private final Map<String, LogStream> latest = new HashMap<>();

  /**
   * The members that wrote earlier lines of this file, before the lines switched to another member.
   */
  private final Set<LogStream> left = new HashSet<>();

  /** Logs in which the lines of several members alternate, and no prefix names the member. */
  private final Set<String> mixed = new HashSet<>();

  /**
   * Maps a section of a file to the member that wrote it. A section starts with lines that name no
   * member. Its member is the first one that a later line in the section names.
   */
  private final Map<String, String> sections = new HashMap<>();

  /**
   * The key of the current section of the file, while the section's member is still unknown. It
   * becomes empty when a line names the member.
   */
  private String open = "";

  private final LogRuns runs = new LogRuns();
  private long latestNanos;
  private boolean identified;
  private LogName name = LogName.of("");
  private MemberHeading heading = new MemberHeading();
  private @Nullable LogStream current;
  private String currentOrigin = "";

  LogStreams(EventStore events, long fromNanos, long toNanos) {
    this.events = events;
    this.fromNanos = fromNanos;
    this.toNanos = toNanos;
    this.cluster = new LogStream(Finding.CLUSTER, LogLabel.NONE, events, fromNanos, toNanos);
  }

  /** Returns whether a word is the ID of a member or a cluster. */
  static boolean isId(String word) {
    return word.length() >= ID_DIGITS
        && word.length() <= 16
        && word.chars().allMatch(HexFormat::isHexDigit);
  }

  /**
   * Starts a new file.
   *
   * @param path the file's path, with all known parent directories
   */
  void file(String path) {
    // Forget logs that are not from members. A support bundle can contain many logs of other
    // programs that use etcd's log format. Keeping them could exceed MAX_STREAMS.
    streams.values().removeIf(stream -> !stream.isMember());
    latest.values().removeIf(stream -> !stream.isMember());
    files.keySet().retainAll(streams.keySet());
    name = LogName.of(path);
    heading = new MemberHeading();
    current = null;
    left.clear();
    open = "";
    latestNanos = 0;
    runs.reset();
  }

  /**
   * Finishes the current file.
   *
   * <p>A file may contain the logs of several members, one after another. If one of these logs
   * names no member, its lines could be assigned to the wrong member. Such a file is added to
   * {@link #mixed}.
   */
  void endFile() {
    if (name.label().isEmpty()
        && runs.hasUnnamedMember()
        && (!runs.firstIdentified() || left.isEmpty())) {
      mixed.add(name.key());
    }
  }

  /** Reads a line that is not from etcd. If it is a heading, a new section of the file starts. */
  void heading(String line, long number) {
    if (MemberHeading.mayBeHeading(line)) {
      heading.line(line, number);
    }
  }

  /**
   * Returns the program that wrote the current section of the file. If that program is unknown,
   * returns the program that the file name indicates.
   */
  Program program() {
    return heading.program() == Program.UNKNOWN ? name.program() : heading.program();
  }

  /**
   * Returns the {@link LogStream} that collects messages from etcd clients about the cluster as a
   * whole. It does not represent a member.
   */
  LogStream cluster() {
    return cluster;
  }

  /**
   * Returns the {@link LogStream} of the member that wrote a line, based on the file name and on
   * the line's wrapper, prefix or heading. Returns null if {@link #MAX_STREAMS} is reached.
   *
   * @param host the host in the header of a line that is not in etcd's format; empty if none
   */
  @Nullable LogStream of(LogRecord record, String host) {
    String named = record.origin().member().isEmpty() ? host : record.origin().member();
    LogLabel prefix = named.isEmpty() ? heading.member() : LogLabel.of(named);
    // The log of an etcd container has only one writer, so ignore the line prefix. What looks like
    // a prefix may be the rest of a truncated first line.
    String origin = name.program() == Program.ETCD ? "" : prefix.text();
    identified = false;
    LogStream known = current;
    if (known != null && origin.equals(currentOrigin)) {
      return known;
    }
    String log = log(origin);
    LogStream stream = latest.get(log);
    if (stream == null) {
      stream =
          stream(
              log,
              origin.isEmpty() || origin.equals("localhost") ? LogLabel.of(name.label()) : prefix);
    }
    return stream == null ? null : select(origin, stream);
  }

  private String log(String origin) {
    return origin.isEmpty() ? name.key() : name.key() + " " + origin;
  }

  private @Nullable LogStream stream(String key, LogLabel label) {
    LogStream stream = streams.get(key);
    if (stream == null && streams.size() < MAX_STREAMS) {
      stream = new LogStream(key, label, events, fromNanos, toNanos);
      streams.put(key, stream);
      files.put(key, name);
    }
    return stream;
  }

  private LogStream select(String origin, LogStream stream) {
    latest.put(log(origin), stream);
    current = stream;
    currentOrigin = origin;
    return stream;
  }

  /**
   * Returns the {@link LogStream} of the member that a message names as its writer. Returns {@code
   * stream} if the message names no member.
   */
  LogStream named(LogStream stream, LineRule.Reader reader, OwnText own) {
    return switch (reader) {
      case STARTED -> withName(stream, own.word("name", null));
      case NAME -> withName(stream, own.word(null, "name = "));
      case MEMBER -> begun(stream, own.word("local-member-id", "starting member "));
      case STREAM_OPENED, STREAM_LOST, ROUTINE -> withId(stream, own.word("local-member-id", null));
      case SERVES, NOT_PUBLISHED ->
          withName(withId(stream, own.word("local-member-id", null)), own.word(null, "{Name:"));
      case LEADER -> withId(stream, own.word(null, "raft.node: "));
      default -> stream;
    };
  }

  /**
   * Returns the {@link LogStream} of a member that has just logged its startup with this ID. If the
   * returned stream has no name yet, it gets the name of {@code stream}. The reason is that a
   * replaced member has a new ID but keeps its name.
   */
  private LogStream begun(LogStream stream, String id) {
    // A node can restart with a new ID, and later restart with its old ID again. Do not mistake
    // this for alternating lines from several members.
    left.removeIf(each -> each.is(id) && each.hasName(stream.name()));
    LogStream begun = withId(stream, id);
    if (begun.hasName("")) {
      begun.name(stream.name());
    }
    return begun;
  }

  /**
   * Returns the {@link LogStream} of the member with this ID. This is usually the given stream. If
   * the ID belongs to another member in the same log, returns that member's stream.
   */
  LogStream withId(LogStream stream, String id) {
    identified |= !id.isEmpty();
    if (id.length() < ID_DIGITS || stream.hasId(id)) {
      return stream;
    }
    return other(stream, id);
  }

  /**
   * Returns the {@link LogStream} of the member with this name. This is usually the given stream.
   * If the name belongs to another member in the same log, returns that member's stream.
   */
  private LogStream withName(LogStream stream, String member) {
    identified |= !member.isEmpty();
    return member.isEmpty() || stream.hasName(member) ? stream : other(stream, member);
  }

  /**
   * Switches to another member in the same log. That member's lines may alternate with the current
   * member's lines, or come after them.
   */
  private LogStream other(LogStream stream, String member) {
    String log = log(currentOrigin);
    LogLabel label = name.program() == Program.ETCD ? LogLabel.of(name.label()) : LogLabel.NONE;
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
    return select(currentOrigin, other);
  }

  /**
   * Prepares for the next line by setting its member key. This key is stored with the line's events
   * and identifies the member that logged them.
   *
   * <p>If the line names no member and its timestamp jumps backward, another member's log may start
   * there. The line then starts a new section of the file.
   */
  void at(LogStream stream, long at, @Nullable LogMessage message) {
    boolean back = latestNanos - at > BACK_NANOS;
    if (currentOrigin.isEmpty()) {
      runs.line(at, back, identified, message);
    }
    if (identified && !open.isEmpty()) {
      sections.put(open, stream.key());
      open = "";
    } else if (!identified && currentOrigin.isEmpty() && back && sections.size() < MAX_STREAMS) {
      open = name.key() + " section " + sections.size() + SECTION;
      sections.put(open, "");
    }
    latestNanos = at;
    stream.writer(identified ? stream.key() : open.isEmpty() ? stream.nearbyKey() : open);
  }

  /**
   * Returns the name of the member that logged an event. Returns {@link MemberCoverage#UNKNOWN} if
   * the member is ambiguous, as when lines of several members alternate in the log.
   *
   * @param key the key stored with the event, which identifies its log or member
   * @param names maps a member's key to its name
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

  /**
   * Returns the key of the member that wrote a section of a file. Returns an empty string if the
   * member is ambiguous.
   *
   * <p>A section starts where the timestamps jump backward, because another member's log may start
   * there.
   */
  private String section(String key) {
    String member = sections.getOrDefault(key, "");
    if (!member.isEmpty()) {
      return member;
    }
    String log = key.substring(0, key.lastIndexOf(" section "));
    List<String> members = streams.keySet().stream().filter(each -> isIn(log, each)).toList();
    return members.size() == 1 ? members.getFirst() : "";
  }

  private boolean isMixed(String key) {
    return mixed.stream().anyMatch(log -> isIn(log, key));
  }

  /** Returns whether {@code key} identifies the given log or one of the members in that log. */
  private static boolean isIn(String log, String key) {
    return key.equals(log) || key.startsWith(log + " ");
  }

  /** Returns whether the lines of several members alternate in the most recently read file. */
  boolean mixed() {
    return mixed.stream().anyMatch(log -> isIn(name.key(), log));
  }

  /** Returns whether an election would be visible in any log. */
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
                stream.label().named(),
                Objects.requireNonNull(files.get(stream.key())),
                stream.clusterFacts(),
                stream.running()))
        .toList();
  }
}
