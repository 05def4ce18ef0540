package io.etcdprobe.watch.explain.log;

import io.etcdprobe.core.attribution.keys.SlowRequestGroup;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.Event.Origin;
import io.etcdprobe.core.explain.event.EventStore;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.event.LineOrder;
import io.etcdprobe.core.explain.event.TimeRange;
import io.etcdprobe.core.explain.evidence.SourceSummary;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The lines of one member in one source. */
final class LogStream {

  /** A killed member writes no last line, so a log that ends this soon before the range counts. */
  private static final long JUST_BEFORE_NANOS = 60_000_000_000L;

  /** A process that ended longer ago than this is known by its peers' lines. */
  private static final long UNSEEN_NANOS = 60_000_000_000L;

  /** All lines of one end of a process come within this time. */
  private static final long END_NANOS = 1_000_000_000L;

  /** A member stands for election at most once in an election timeout, which is 1 s and more. */
  private static final long ELECTION_NANOS = 900_000_000L;

  /**
   * A refused peer tries again each 100 ms (rafthttp/stream.go). Members learn of it in seconds.
   */
  private static final long REFUSING_NANOS = 20_000_000_000L;

  /** The offset of the times in prefixes is taken again after so long. */
  private static final long OFFSET_NANOS = 600_000_000_000L;

  /** The keys of so many slow requests are always read. They are some 15 MB of log. */
  static final int REQUESTS_WITH_KEYS = 50_000;

  /** An incident ends after a minute without trouble. */
  private static final long AFTER_TROUBLE_NANOS = 60_000_000_000L;

  private final String key;
  private final String nearbyKey;
  private final String label;
  private final EventStore events;
  private final long fromNanos;
  private final long toNanos;
  private final ProcessLifetimes lives = new ProcessLifetimes();
  private String writer;
  private String id = "";
  private String name = "";
  private String cluster = "";
  private long first = Long.MAX_VALUE;
  private long last = Long.MIN_VALUE;
  private @Nullable ElectionTiming timing;
  private boolean zoned = true;
  private boolean present;
  private boolean ofEtcd;
  private boolean running;
  private boolean informed;
  private long campaign;
  private boolean worked;
  private boolean starting;
  private boolean firstTerm;
  private @Nullable String restoredRevision;
  private boolean ownVote;
  private boolean otherVotes;
  private String program = "";
  private long prefixOffset;
  private long prefixOffsetAt;
  private long firstRefusal;
  private long lastRefusal;
  private long added;
  private long slowRequests;
  private long trouble = Long.MIN_VALUE / 2;
  private long died = Long.MIN_VALUE / 2;

  /**
   * @param fromNanos events before this time, since the epoch, are left out
   * @param toNanos those after this time are left out
   */
  LogStream(String key, String label, EventStore events, long fromNanos, long toNanos) {
    this.key = key;
    this.writer = key;
    this.nearbyKey = key + LogStreams.NEARBY;
    this.label = label;
    this.events = events;
    this.fromNanos = fromNanos;
    this.toNanos = toNanos;
  }

  /** Whether a time is within the one that was asked for. */
  boolean asked(long at) {
    return at >= fromNanos && at <= toNanos;
  }

  /** The key of events of lines that name no member, but stand near some that name this one. */
  String nearbyKey() {
    return nearbyKey;
  }

  /** How many events its lines have made. */
  long added() {
    return added;
  }

  /** Under which its events stand in the {@link EventStore}. */
  String key() {
    return key;
  }

  /** A line of level info. Those of elections are. */
  void informed() {
    informed = true;
  }

  /** Whether it would show an election at the time that was asked for. */
  boolean showsElections() {
    return informed && present && isMember();
  }

  /** There was a line that only etcd writes. */
  void known() {
    ofEtcd = true;
  }

  /** Records a line that names etcd as a process of this host, such as the kernel's. */
  void runsEtcd() {
    ofEtcd = true;
    running = true;
  }

  /** Returns whether a line shows that etcd runs on this host, as opposed to a disk error. */
  boolean running() {
    return running;
  }

  /** Whether the lines are those of a member. Other programs write in etcd's form, too. */
  boolean isMember() {
    return ofEtcd || !id.isEmpty() || !name.isEmpty();
  }

  /**
   * Under which key the events of the next line stand: the member's own if the line names it, or
   * one of {@link LogStreams}.
   */
  void writer(String next) {
    writer = next;
  }

  /** Under which key the events of this line stand. */
  String lineKey() {
    return writer;
  }

  /** Its lines have this program in their prefix; empty for none. */
  void program(String name) {
    program = name;
  }

  /** Whether a line with this program in its prefix, or with none, may be of its process. */
  boolean runsAs(String name) {
    return name.isEmpty() || name.equals(program);
  }

  /** By how much the times in the prefixes are ahead of etcd's own: those of the host's zone. */
  long prefixOffset() {
    return prefixOffset;
  }

  /**
   * Whether the offset was taken so long before or after a time that summer time may have changed
   * it.
   */
  boolean needsPrefixOffset(long at) {
    return Math.abs(at - prefixOffsetAt) > OFFSET_NANOS;
  }

  void prefixOffset(long at, long nanos) {
    prefixOffsetAt = at;
    prefixOffset = nanos;
  }

  /** The time of its last line, since the epoch. */
  long latest() {
    return lives.latest();
  }

  /** Whether its process began, and has no leader yet. */
  boolean starting() {
    return starting;
  }

  /** There was a line that only a member of a cluster with a leader writes. */
  void worked(long at) {
    starting = false;
    worked |= asked(at);
  }

  /** Records the Raft term in which it became a follower. */
  void term(String term) {
    firstTerm = term.equals("1");
  }

  /**
   * Records that it opens a database with this revision, and returns whether that was restored from
   * a snapshot. The first leader has term 2, so data in term 1 can only come from a restore, which
   * resets the term. An empty database has revision 1.
   */
  boolean opensRestored(String revision) {
    boolean restored = firstTerm && !revision.isEmpty() && !revision.equals("1");
    firstTerm = false;
    restoredRevision = restored ? revision : null;
    return restored;
  }

  /** Returns whether the database that it opened last was restored and has this revision. */
  boolean restoredAt(String revision) {
    return revision.equals(restoredRevision);
  }

  /** It stands for election; returns whether this is another one than before. */
  boolean campaigns(long at) {
    boolean another = Math.abs(at - campaign) >= ELECTION_NANOS;
    campaign = another ? at : campaign;
    return another;
  }

  /**
   * It refused a peer that it does not know. Returns whether that has gone on for longer than at a
   * start or a change of the members.
   */
  boolean keepsRefusing(long at) {
    firstRefusal = Math.abs(at - lastRefusal) > REFUSING_NANOS ? at : firstRefusal;
    lastRefusal = at;
    return at - firstRefusal >= REFUSING_NANOS;
  }

  /**
   * It asked for votes, or got one.
   *
   * @param own whether it was its own vote
   */
  void vote(boolean own) {
    ownVote |= own;
    otherVotes |= !own;
  }

  /** Whether it needed no vote but its own to be elected now. */
  boolean votesAlone() {
    boolean alone = ownVote && !otherVotes;
    ownVote = false;
    otherVotes = false;
    return alone;
  }

  /** Returns the ID of its cluster; empty if no line has it. */
  String cluster() {
    return cluster;
  }

  /** Takes the word of a line that may be the ID of its cluster. */
  void cluster(String word) {
    if (word.length() >= LogStreams.ID_DIGITS && word.chars().allMatch(HexFormat::isHexDigit)) {
      cluster = word;
    }
  }

  /** Whether it may be of the member with this identifier. */
  boolean hasId(String other) {
    return id.isEmpty() || id.equals(other);
  }

  /** Whether it may be of the member with this name. */
  boolean hasName(String other) {
    return name.isEmpty() || name.equals(other);
  }

  /** Whether it is of the member with this identifier or name. */
  boolean is(String other) {
    return id.equals(other) || name.equals(other);
  }

  void id(String other) {
    if (id.isEmpty() && !other.isEmpty()) {
      id = other;
    }
  }

  /** Empty if it is unknown. */
  String name() {
    return name;
  }

  void name(String other) {
    if (!other.isEmpty()) {
      name = other;
    }
  }

  /** The member runs with this timing; NaN for what is unknown. */
  void timing(double heartbeatSeconds, double electionSeconds) {
    try {
      timing =
          new ElectionTiming(
              Duration.ofMillis(Math.round(heartbeatSeconds * 1e3)),
              Duration.ofMillis(Math.round(electionSeconds * 1e3)));
    } catch (IllegalArgumentException impossible) {
      // The line is damaged, or does not have it.
    }
  }

  void seen(long at, boolean namedZone) {
    lives.line(at);
    first = LineOrder.is(first) && !LineOrder.is(at) ? at : Math.min(first, at);
    last = Math.max(last, at);
    zoned &= namedZone;
    present |= at <= toNanos && at + JUST_BEFORE_NANOS >= fromNanos;
  }

  /** The first lines of a process were written. */
  void opened(long at) {
    lives.began(at);
  }

  /** A process began. The one before it ended at some time since its own last line. */
  void started(LogLine line) {
    long at = line.at();
    long before = lives.began(at);
    starting = true;
    died = Long.MIN_VALUE / 2;
    if (asked(at)) {
      long since = Math.max(before, at - UNSEEN_NANOS);
      Origin origin = Origin.line(line.source(), line.number());
      events.add(
          Event.of(EventType.STARTED, key, "", since, at, 1, Double.NaN, Double.NaN, origin));
    }
  }

  /**
   * Adds what a line shows, if it is of the time that was asked for.
   *
   * @param seconds how long it took; NaN if it has no duration
   * @param requests of slow requests, what they read or wrote
   */
  void add(
      EventType type,
      String peer,
      LogLine line,
      double seconds,
      Origin origin,
      List<SlowRequestGroup> requests) {
    added++;
    if (type == EventType.DIED && Math.abs(line.at() - died) < END_NANOS) {
      // etcd, zap and Go each have a line of the same end.
      return;
    }
    died = type == EventType.DIED ? line.at() : died;
    if (asked(line.at())) {
      Event event =
          Event.of(type, writer, peer, line.at(), line.latest(), 1, seconds, seconds, origin);
      trouble = event.trouble() ? line.at() : trouble;
      events.add(requests.isEmpty() ? event : event.withRequests(requests));
    }
  }

  /**
   * Whether the keys of a slow request are worth reading, which takes longer than all the rest of
   * its line. They are shown in incidents only. So in a very long log they are read only in the
   * minute after trouble.
   *
   * @param seconds how long the request took
   */
  boolean needsKeys(long at, double seconds) {
    return asked(at)
        && (++slowRequests <= REQUESTS_WITH_KEYS
            || seconds >= Event.FELT_SECONDS
            || Math.abs(at - trouble) <= AFTER_TROUBLE_NANOS);
  }

  /** Returns what its lines and their prefixes show about its member. */
  SourceSummary summary() {
    return new SourceSummary(
        key,
        label,
        id,
        name,
        new TimeRange(first, last),
        0,
        timing,
        zoned,
        present,
        worked,
        lives.absences());
  }
}
