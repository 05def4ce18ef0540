package io.etcdprobe.logs.log;

import io.etcdprobe.core.attribution.keys.SlowRequestGroup;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.Event.Origin;
import io.etcdprobe.core.incident.event.EventStore;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.LineOrder;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.SourceSummary;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Tracks the log lines that one member wrote in one log. */
final class LogStream {

  /**
   * A log that ends shortly before the requested time range still counts as part of that range.
   * This value is the largest allowed gap. The member may have been killed, in which case it logs
   * no final line.
   */
  private static final long JUST_BEFORE_NANOS = 60_000_000_000L;

  /**
   * The longest downtime that is assumed before a process start. The downtime is counted from the
   * member's previous log line. Longer downtime is detected from the peers' logs.
   */
  private static final long UNSEEN_NANOS = 60_000_000_000L;

  /** All lines about one process exit are logged within this time. */
  private static final long END_NANOS = 1_000_000_000L;

  /**
   * Requests for votes within this time belong to the same election. A member starts at most one
   * election per election timeout, which is at least 1s.
   */
  private static final long ELECTION_NANOS = 900_000_000L;

  /** A vote request follows its pre-vote within this time, even if the candidate's disk is slow. */
  private static final long PRE_VOTE_NANOS = 60_000_000_000L;

  /**
   * A member is reported for rejecting an unknown peer only if the rejections last this long. The
   * peer retries every 100ms (rafthttp/stream.go), and members normally learn about a new peer
   * within seconds.
   */
  private static final long REFUSING_NANOS = 20_000_000_000L;

  /** etcd connects again within 100ms of a stream's end, but a log may have only whole seconds. */
  private static final long REDIAL_NANOS = 1_000_000_000L;

  /**
   * How often {@link #prefixOffset} is measured again, because daylight saving time may change it.
   * That offset is the difference between a line's two timestamps: the one in the prefix and etcd's
   * own.
   */
  private static final long OFFSET_NANOS = 600_000_000_000L;

  /** 15 minutes. Time zone offsets are multiples of this value and differ by at most 26 hours. */
  private static final long QUARTER_NANOS = 900_000_000_000L;

  private static final int MAX_QUARTERS = 104;

  /**
   * For this many slow requests at the start of a log, the etcd key in the request is always
   * parsed. This covers about 15 MB of log. After that, {@link #needsKeys} selects which requests
   * to parse.
   */
  static final int REQUESTS_WITH_KEYS = 50_000;

  /**
   * For this long after a problem, the etcd key in each slow request is still parsed. The value is
   * one minute, because an incident ends after one minute without problems.
   */
  private static final long AFTER_TROUBLE_NANOS = 60_000_000_000L;

  /** The maximum number of process starts to remember. Only a crash loop has more. */
  private static final int MAX_STARTS = 1_000;

  private final String key;
  private final String nearbyKey;
  private final LogLabel label;
  private final EventStore events;
  private final long fromNanos;
  private final long toNanos;
  private final PeerStreams peers = new PeerStreams();
  private final OwnAddress address = new OwnAddress();
  private final ProcessLifetimes lives = new ProcessLifetimes();
  private final NavigableSet<Long> starts = new TreeSet<>();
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
  private boolean preVotes = true;
  private long preVote;
  private long warnedOfRequest;
  private boolean worked;

  /** Like {@link #worked}, but also outside of the time range. */
  private boolean everWorked;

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
  private String endedStream = "";
  private long endedStreamAt;
  private boolean listsVoters;
  private boolean mismatch;
  private boolean startedEmpty;
  private long added;
  private double retrySeconds = Double.NaN;
  private int retries;
  private long slowRequests;
  private long trouble = Long.MIN_VALUE / 2;
  private long died = Long.MIN_VALUE / 2;
  private boolean reaped;

  /**
   * Creates a stream for a time range.
   *
   * @param fromNanos events before this time, in nanoseconds since the epoch, are ignored
   * @param toNanos events after this time are ignored
   */
  LogStream(String key, LogLabel label, EventStore events, long fromNanos, long toNanos) {
    this.key = key;
    this.writer = key;
    this.nearbyKey = key + LogStreams.NEARBY;
    this.label = label;
    this.events = events;
    this.fromNanos = fromNanos;
    this.toNanos = toNanos;
  }

  /** Returns whether a time is within the requested range. */
  boolean inTimeRange(long at) {
    return at >= fromNanos && at <= toNanos;
  }

  /**
   * Returns the {@link EventStore} key for events that probably belong to this member. Their lines
   * name no member, but nearby lines name this member.
   */
  String nearbyKey() {
    return nearbyKey;
  }

  /** Returns the number of events that this stream's lines have produced. */
  long added() {
    return added;
  }

  /** Returns the key that identifies this member's log in the {@link EventStore}. */
  String key() {
    return key;
  }

  LogLabel label() {
    return label;
  }

  OwnAddress address() {
    return address;
  }

  PeerStreams peers() {
    return peers;
  }

  /**
   * Returns whether another member may be trying to connect to this one. Only a log with lines at
   * level info shows that a stream has opened.
   */
  boolean awaits(String peer) {
    return informed && !peer.equals(id) && peers.mayBeConnecting(peer);
  }

  /**
   * Returns whether an unknown caller on the peer port may be a member, for example one with a new
   * address or new data. It is not if this member works and reaches all its peers.
   */
  boolean mayLackPeer(long at) {
    return !everWorked || starting || peers.missesOne(at);
  }

  /** Records that the log has a line at level info, the level at which elections are logged. */
  void informed() {
    informed = true;
  }

  /** Returns whether an election in the requested time range would be visible in this log. */
  boolean showsElections() {
    return informed && present && isMember();
  }

  /** Records that the log has a line that only etcd writes. */
  void known() {
    ofEtcd = true;
  }

  /** Records a line, such as a kernel message, that shows etcd running on this host. */
  void runsEtcd() {
    ofEtcd = true;
    running = true;
  }

  /**
   * Returns whether any line showed that etcd runs on this host. A disk error alone is not enough.
   */
  boolean running() {
    return running;
  }

  /**
   * Returns whether the lines come from an etcd member. Other programs also log in etcd's format.
   */
  boolean isMember() {
    return ofEtcd || !id.isEmpty() || !name.isEmpty();
  }

  /**
   * Sets the {@link EventStore} key for the events of the next line. If the line names this member,
   * the key is {@link #key()}. Otherwise {@link LogStreams} chooses the key.
   */
  void writer(String next) {
    writer = next;
  }

  /** Returns the {@link EventStore} key under which the events of the current line are stored. */
  String lineKey() {
    return writer;
  }

  /** Records the program name from the line prefix. The name is empty if the prefix has none. */
  void program(String name) {
    program = name;
  }

  /**
   * Returns whether this member may be running under the given program name, which comes from a
   * line prefix. An empty name always matches.
   */
  boolean runsAs(String name) {
    return name.isEmpty() || name.equals(program);
  }

  /**
   * Measures how far the timestamps in the line prefixes are ahead of etcd's own. They can differ
   * because journald uses the host's time zone and does not state it.
   *
   * @param at etcd's own timestamp, in nanoseconds since the epoch
   */
  void measurePrefixOffset(long at, String prefix, TimestampParser times) {
    if (Math.abs(at - prefixOffsetAt) > OFFSET_NANOS) {
      Timestamp time = times.first(prefix);
      long quarters =
          time == null || time.zoned()
              ? 0
              : Math.round((time.nanos() - at) / (double) QUARTER_NANOS);
      prefixOffset = Math.abs(quarters) > MAX_QUARTERS ? 0 : quarters * QUARTER_NANOS;
      prefixOffsetAt = at;
    }
  }

  /** Converts the timestamp in a line prefix to the time zone of etcd's own timestamps. */
  long ofPrefix(Timestamp time) {
    return time.zoned() ? time.nanos() : time.nanos() - prefixOffset;
  }

  /** Returns the time of the last line, in nanoseconds since the epoch. */
  long latest() {
    return lives.latest();
  }

  /** Returns whether an error has ended the process, and its supervisor has not reported that. */
  boolean died() {
    return died != Long.MIN_VALUE / 2 && inTimeRange(died) && !reaped;
  }

  /** Records the supervisor's report of an exit, so that its next one is of another process. */
  void reaped() {
    reaped = true;
  }

  /** Returns whether the member has started but has no leader yet. */
  boolean starting() {
    return starting;
  }

  /** Records a line that a member logs only when the cluster has a leader. */
  void worked(long at) {
    starting = false;
    everWorked = true;
    worked |= inTimeRange(at);
  }

  /** Records the Raft term in which the member became a follower. */
  void term(String term) {
    firstTerm = term.equals("1");
  }

  /**
   * Records that the member opened a database at this revision. Returns whether the database was
   * restored from a snapshot.
   *
   * <p>A restored database has data while the Raft term is still 1, because a restore resets the
   * term. A normal cluster has no data at that point, because its first leader is elected in term
   * 2. An empty database has revision 1.
   */
  boolean opensRestored(String revision) {
    boolean restored = firstTerm && !revision.isEmpty() && !revision.equals("1");
    firstTerm = false;
    restoredRevision = restored ? revision : null;
    return restored;
  }

  /**
   * Returns whether the member's current database was restored from a snapshot and opened at the
   * given revision.
   */
  boolean restoredAt(String revision) {
    return revision.equals(restoredRevision);
  }

  /**
   * Records that the member is asking for votes to become leader, and returns whether this is a new
   * election.
   */
  boolean campaigns(long at) {
    boolean another = Math.abs(at - campaign) >= ELECTION_NANOS;
    campaign = another ? at : campaign;
    return another;
  }

  void warnedOfRequest(long at) {
    warnedOfRequest = at;
  }

  /** Returns whether the member warned of a slow request in the last second. */
  boolean warnsOfRequests(long at) {
    return at - warnedOfRequest < 1_000_000_000;
  }

  /** Records whether the member was started with pre-votes, the default since etcd 3.5. */
  void preVotes(boolean enabled) {
    preVotes = enabled;
  }

  /** Records a pre-vote request, or any other sign that the member may lack a leader. */
  void preVote(long at) {
    preVote = at;
  }

  /** Records that an election is over, so that the next one needs its own pre-vote. */
  void elected() {
    preVote = 0;
  }

  /**
   * Returns whether a vote request came without the usual pre-vote. Returns false if the log starts
   * too late to show the pre-vote.
   */
  boolean skippedPreVote(long at) {
    return preVotes && !starting && at - preVote > PRE_VOTE_NANOS && at - first > ELECTION_NANOS;
  }

  /**
   * Records that the member rejected an unknown peer, and returns whether the rejections have gone
   * on for too long. A short period of rejections is normal after a start or a membership change.
   */
  boolean keepsRefusing(long at) {
    firstRefusal = Math.abs(at - lastRefusal) > REFUSING_NANOS ? at : firstRefusal;
    lastRefusal = at;
    return at - firstRefusal >= REFUSING_NANOS;
  }

  /**
   * Records the end of a stream from a peer.
   *
   * @param peer the peer's ID; empty if the stream ended with an error
   */
  void streamEnded(String peer, long at) {
    endedStream = peer;
    endedStreamAt = at;
  }

  /** Returns whether the last stream that ended was a peer's, just now and without an error. */
  boolean justEndedStream(String peer, long at) {
    return endedStream.equals(peer) && Math.abs(at - endedStreamAt) <= REDIAL_NANOS;
  }

  /**
   * Records that the member requested or received a vote.
   *
   * @param own whether the member voted for itself
   */
  void vote(boolean own) {
    ownVote |= own;
    otherVotes |= !own;
  }

  /**
   * Returns whether the member won the election with only its own vote, and resets the recorded
   * votes.
   */
  boolean votesAlone() {
    boolean alone = ownVote && !otherVotes;
    ownVote = false;
    otherVotes = false;
    return alone;
  }

  /** Returns the cluster ID, or an empty string if no line contains it. */
  String cluster() {
    return cluster;
  }

  /** Records that the log has a line that lists all voting members. */
  void listsVoters() {
    listsVoters = true;
  }

  /** Returns what the lines show about this member's cluster. */
  LogClusters.Facts clusterFacts() {
    return new LogClusters.Facts(
        cluster,
        listsVoters,
        mismatch,
        startedEmpty,
        starts.size() < MAX_STARTS ? starts : Collections.emptyNavigableSet());
  }

  /** Records a word as the cluster ID if it looks like one. */
  void cluster(String word) {
    if (LogStreams.isId(word)) {
      cluster = word;
    }
  }

  /** Returns whether this stream's member has this ID or has no known ID yet. */
  boolean hasId(String other) {
    return id.isEmpty() || id.equals(other);
  }

  /** Returns whether this stream's member has this name or has no known name yet. */
  boolean hasName(String other) {
    return name.isEmpty() || name.equals(other);
  }

  /** Returns whether this stream's member has this ID or name. */
  boolean is(String other) {
    return id.equals(other) || name.equals(other);
  }

  void id(String other) {
    if (id.isEmpty() && !other.isEmpty()) {
      id = other;
    }
  }

  /** Returns the member name, or an empty string if it is unknown. */
  String name() {
    return name;
  }

  void name(String other) {
    if (!other.isEmpty()) {
      name = other;
    }
  }

  /** Records the member's heartbeat interval and election timeout. An unknown value is NaN. */
  void timing(double heartbeatSeconds, double electionSeconds) {
    try {
      timing =
          new ElectionTiming(
              Duration.ofMillis(Math.round(heartbeatSeconds * 1e3)),
              Duration.ofMillis(Math.round(electionSeconds * 1e3)));
    } catch (IllegalArgumentException impossible) {
      // The line is damaged or does not contain the timing.
    }
  }

  void seen(long at, boolean namedZone) {
    lives.line(at);
    first = LineOrder.is(first) && !LineOrder.is(at) ? at : Math.min(first, at);
    last = Math.max(last, at);
    zoned &= namedZone;
    present |= at <= toNanos && at + JUST_BEFORE_NANOS >= fromNanos;
  }

  /** Records the first log lines of a new process. */
  void opened(long at) {
    lives.began(at);
  }

  /** Records a process start. The previous process exited at some time after its last line. */
  void started(LogLine line) {
    long at = line.at();
    long before = lives.began(at);
    starting = true;
    peers.started();
    if (starts.size() < MAX_STARTS) {
      starts.add(at);
    }
    died = Long.MIN_VALUE / 2;
    if (inTimeRange(at)) {
      long since = Math.max(before, at - UNSEEN_NANOS);
      Origin origin = Origin.line(line.source(), line.number());
      events.add(
          Event.of(EventType.STARTED, key, "", since, at, 1, Double.NaN, Double.NaN, origin));
    }
  }

  /**
   * Adds the event from a line if the line is in the requested time range.
   *
   * @param seconds the duration of the event; NaN if it has none
   * @param requests the keys that a slow request read or wrote; empty for other events
   */
  void add(
      EventType type,
      String peer,
      LogLine line,
      double seconds,
      Origin origin,
      List<SlowRequestGroup> requests) {
    added++;
    if (type == EventType.SLOW_READ_INDEX && seconds > 0) {
      retrySeconds = seconds;
      retries++;
    }
    reaped &= type != EventType.DIED;
    if (type == EventType.DIED && Math.abs(line.at() - died) < END_NANOS) {
      // etcd, zap and the Go runtime each log the same exit, so count it only once.
      return;
    }
    died = type == EventType.DIED ? line.at() : died;
    if (inTimeRange(line.at())) {
      Event event =
          Event.of(type, writer, peer, line.at(), line.latest(), 1, seconds, seconds, origin);
      startedEmpty |= type == EventType.STARTED_EMPTY;
      if (event.trouble()) {
        trouble = line.at();
        mismatch |= type == EventType.OTHER_CLUSTER;
      }
      events.add(requests.isEmpty() ? event : event.withRequests(requests));
    }
  }

  /**
   * Returns whether to parse the etcd keys that a slow request accessed. This takes longer than
   * parsing the rest of the line, and the keys are shown only for incidents.
   *
   * <p>A very long log is therefore treated differently after the first {@link #REQUESTS_WITH_KEYS}
   * slow requests. Keys are then parsed only for very slow requests, and for one minute after a
   * problem.
   *
   * @param seconds the duration of the request
   */
  boolean needsKeys(long at, double seconds) {
    return inTimeRange(at)
        && (++slowRequests <= REQUESTS_WITH_KEYS
            || seconds >= Event.NOTICEABLE_SECONDS
            || troubled(at));
  }

  /**
   * Returns what the log lines show about the member, such as its ID, its name and the time range
   * that they cover.
   */
  SourceSummary summary() {
    return new SourceSummary(
        key,
        label.text(),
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

  /** Returns whether the member logged an event that is a problem in the minute before a time. */
  boolean troubled(long at) {
    return Math.abs(at - trouble) <= AFTER_TROUBLE_NANOS;
  }

  /**
   * Ends a wait for the leader's confirmation, and returns whether it had fewer retries than its
   * length demands. It returns false until the log has shown that this version logs its retries.
   */
  boolean missedRetries(double waitedSeconds) {
    boolean missed = waitedSeconds > (retries + 1.2) * retrySeconds;
    retries = 0;
    return missed;
  }
}
