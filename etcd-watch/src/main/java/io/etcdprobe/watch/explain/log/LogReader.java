package io.etcdprobe.watch.explain.log;

import io.etcdprobe.core.explain.event.EventStore;
import io.etcdprobe.core.explain.evidence.ClientCounter;
import io.etcdprobe.core.explain.evidence.ClientLogError;
import io.etcdprobe.core.explain.evidence.LoggedError;
import io.etcdprobe.core.explain.evidence.PeerNames;
import io.etcdprobe.core.explain.evidence.SourceSummary;
import io.etcdprobe.watch.explain.input.CsvExport;
import io.etcdprobe.watch.explain.input.JoinedLines;
import io.etcdprobe.watch.explain.input.JsonExport;
import io.etcdprobe.watch.explain.input.LogfmtLine;
import io.etcdprobe.watch.explain.input.MemberHeading;
import io.etcdprobe.watch.explain.input.Program;
import io.etcdprobe.watch.explain.input.StoredLine;
import io.etcdprobe.watch.explain.input.WrappedLines;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads etcd logs line by line and skips unrelated lines. The logs can be read in any order. The
 * read buffer has a fixed size, however long the log is. A line that does not fit in the buffer is
 * truncated, but etcd's own lines always fit. Not thread-safe.
 */
public final class LogReader {

  /** If a timestamp has only whole seconds, the real time can be up to this much later. */
  private static final long COARSE_NANOS = 999_999_999;

  private static final SearchText LOGFMT = SearchText.of(LogfmtLine.FIELD);
  private static final SearchText LOGFMT_MESSAGE = SearchText.of("msg=");
  private static final SearchText TIME = SearchText.of("time=\"");

  /** Messages that contain the ID of the member's cluster. */
  private static final Set<KnownMessage> WITH_CLUSTER =
      Set.of(KnownMessage.MEMBER, KnownMessage.PEER_ADDED, KnownMessage.SERVES);

  private static final MessageIndex PHRASES = new MessageIndex();

  private final EventStore eventStore;
  private final LineParts parts;
  private final LineFields fields;
  private final LogStreams streams;
  private final LineSplitter lines = new LineSplitter();
  private final PeerNames peers = new PeerNames();
  private final ClientCounter clients = new ClientCounter();
  private final MessageEvents events;
  private final RaftEvents raft;
  private final ForeignLines foreign;
  private final StartFailures starts;
  private final ControlPlaneLines controlPlane;
  private final FirstError errors = new FirstError();
  private final MemberHeading heading = new MemberHeading();
  private final ProbeRecords own;
  private final StoredJsonLines records =
      new StoredJsonLines(
          (bytes, length, from) -> {
            store = from;
            any(bytes, 0, length);
          },
          this::stored);

  /**
   * The log store's metadata for the current line, or {@link StoredLine#NONE} if it is not from a
   * log store.
   */
  private StoredLine store = StoredLine.NONE;

  /** The member named in the prefix before the current JSON record. */
  private String prefixMember = "";

  /**
   * Whether the file's first JSON record has been checked yet. The check looks for an extra field
   * that names the member. {@link #labelled} holds the result.
   */
  private boolean firstRecordChecked;

  private boolean labelled;
  private String source = "";
  private long number;
  private long understood;
  private long omitted;
  private boolean timeless;

  /**
   * The number of lines in etcd's log format. Other programs use the same format, so these lines
   * count as etcd's only if the file is known to come from a member.
   */
  private long etcdFormatLines;

  private boolean fromMember;

  /**
   * Creates a reader for a time range. Lines outside the range are used only to identify members.
   *
   * @param eventStore receives the events. They identify a member by the {@linkplain LogStream#key
   *     key of its log} rather than by its name.
   * @param zone the time zone for timestamps that have none, such as capnslog's
   * @param fromNanos the start of the range, in nanoseconds since the epoch
   * @param toNanos the end of the range, in nanoseconds since the epoch
   */
  public LogReader(EventStore eventStore, ZoneId zone, long fromNanos, long toNanos) {
    this.eventStore = eventStore;
    this.streams = new LogStreams(eventStore, fromNanos, toNanos);
    LogTimestamp stamp = new LogTimestamp(zone);
    this.parts = new LineParts(stamp);
    this.fields = new LineFields(parts);
    this.own = new ProbeRecords(eventStore, fromNanos, toNanos);
    this.events = new MessageEvents(parts, peers, clients);
    this.foreign = new ForeignLines(stamp, parts, this::writer, fromNanos, toNanos);
    this.starts = new StartFailures(streams, foreign, parts, errors, this::writer);
    this.controlPlane = new ControlPlaneLines(stamp, fromNanos, toNanos);
    this.raft = new RaftEvents(parts, peers, fromNanos, toNanos);
  }

  /**
   * Reads a log to its end and leaves the stream open.
   *
   * @param in the log's content. It is buffered because its start is read twice.
   * @param file the file name to show to the user
   * @param path the file's path. It shows which files are rotated parts of the same log.
   * @throws IOException if the stream fails. Events from earlier lines are kept.
   */
  public void read(BufferedInputStream in, String file, String path) throws IOException {
    source = file;
    streams.file(path);
    own.file();
    understood = 0;
    omitted = 0;
    timeless = false;
    errors.reset();
    heading.reset();
    firstRecordChecked = false;
    labelled = false;
    etcdFormatLines = 0;
    fromMember = false;
    number = 0;
    parts.forget();
    foreign.reset();
    records.reset();
    String head = FileType.head(in);
    controlPlane.file(file, head);
    starts.file(file, head);
    if (JsonExport.matches(head)) {
      JsonExport export = new JsonExport(this::stored);
      try {
        export.read(in);
      } finally {
        omitted = export.omitted();
      }
    } else if (CsvExport.matches(head)) {
      new CsvExport(this::stored).read(in, head);
    } else if (JoinedLines.matches(head)) {
      JoinedLines glued = new JoinedLines(this::whole);
      lines.read(in, (bytes, from, to, line) -> glued.line(ByteSearch.text(bytes, from, to), line));
      glued.end();
    } else if (WrappedLines.matches(head)) {
      WrappedLines wrapped = WrappedLines.of(head, this::whole);
      lines.read(
          in, (bytes, from, to, line) -> wrapped.line(ByteSearch.text(bytes, from, to), line));
      wrapped.end();
    } else {
      lines.read(in, this::line);
      omitted = records.omitted();
    }
    streams.endFile();
    understood += foreign.end(source) ? 1 : 0;
    understood += starts.end();
    if (etcdFormatLines == 0
        && understood == 0
        && (number <= UntimedLines.MAX_LINES || head.startsWith("panic: "))
        && streams.program().mayBeEtcd()) {
      long all = number;
      new UntimedLines(PHRASES)
          .read(
              head,
              (placed, line, timed) -> {
                number = line;
                timeless |= any(placed) && !timed;
              });
      number = all;
    }
  }

  /**
   * Describes what is missing from the most recently read log, such as timestamps. Returns null if
   * nothing is missing.
   */
  public @Nullable String problem() {
    if (streams.mixed()) {
      return "mixes lines of several members, and many do not name their member. Pass each member's"
          + " log separately, or use kubectl logs --prefix";
    }
    if (starts.untimed()) {
      return "has an error without a timestamp, so its time is unknown";
    }
    if (timeless) {
      return "has no timestamps, so times and durations are unknown";
    }
    if (foreign.untimed()) {
      return "shows that etcd was killed, but not when. Use dmesg -T";
    }
    return omitted == 0
        ? null
        : "lacks "
            + (omitted == 1 ? "1 long line" : omitted + " long lines")
            + ", which journalctl writes only with --all";
  }

  /**
   * Returns the name of the member that logged a group of events.
   *
   * @param key the key under which the {@link EventStore} holds those events
   * @param names maps a {@linkplain LogStream#key log's key} to the name of the member that wrote
   *     the log
   */
  String member(String key, UnaryOperator<String> names) {
    return streams.member(key, names);
  }

  /** Returns how many lines of the most recently read log came from etcd or etcd-probe. */
  public long understood() {
    return understood + (fromMember ? etcdFormatLines : 0);
  }

  /**
   * Returns the first error that an etcd client wrote in the most recently read log. Returns null
   * if there is no such error. Also returns null if the log contains lines from etcd itself.
   */
  public @Nullable ClientLogError client() {
    return understood() == 0 ? foreign.client() : null;
  }

  /**
   * Returns the first error in the most recently read log, or null if there is none. Errors that
   * became events are not included.
   */
  public @Nullable LoggedError error() {
    return understood() == 0 ? null : errors.first();
  }

  /**
   * Returns whether the most recently read log has a failed health check or an unrecognized {@link
   * #error}. If it does, the cluster cannot be reported as healthy.
   */
  boolean hasUnexplainedError() {
    return understood() > 0 && errors.unexplained();
  }

  /** Returns whether a message starts like one that has a meaning for {@code explain}. */
  public static boolean isKnown(String message) {
    byte[] bytes = (message + " ".repeat(LineSplitter.SLACK)).getBytes(StandardCharsets.UTF_8);
    return PHRASES.of(bytes, 0, bytes.length - LineSplitter.SLACK) != null;
  }

  /** Returns the number of lines in the most recently read log. */
  public long lines() {
    return number;
  }

  /**
   * Returns whether another reader can {@linkplain #merge merge} this reader's results. Merging is
   * impossible after this reader has read any of etcd-probe's own records. Those records must all
   * go through one reader, which matches them across files.
   */
  boolean canBeMerged() {
    return own.summaries().isEmpty();
  }

  /**
   * Merges another reader's results into this reader. The other reader must have read the later
   * logs, and must not be used afterward.
   */
  void merge(LogReader later) {
    eventStore.moveFrom(later.eventStore);
    streams.merge(later.streams);
    peers.merge(later.peers);
    clients.addAll(later.clients);
    raft.merge(later.raft);
    controlPlane.merge(later.controlPlane);
  }

  /** Assigns the logs to members. Call this once, after all logs are read. */
  MemberLogs finish() {
    MemberLogs logs = new MemberLogs(streams.logs(), peers);
    raft.finish(eventStore, logs::leftOut);
    return logs;
  }

  /** Returns a summary of each member that appears in records written by etcd-probe itself. */
  List<SourceSummary> watched() {
    return own.summaries();
  }

  /** Returns the peer names and addresses that the members logged. */
  public PeerNames peers() {
    return peers;
  }

  /** Returns the reader of the lines from API servers and controllers. */
  ControlPlaneLines controlPlane() {
    return controlPlane;
  }

  /** Returns the counts of slow requests by client. */
  ClientCounter clients() {
    return clients;
  }

  /** Returns whether elections would be visible in the logs, which requires lines at level info. */
  public boolean showElections() {
    return streams.showElections() || own.showsElections();
  }

  private void line(byte[] buffer, int from, int to, long line) throws IOException {
    number = line;
    store = StoredLine.NONE;
    if (!firstRecordChecked && from < to && buffer[from] == '{') {
      firstRecordChecked = true;
      // The member in a sidecar's event is its subject, and not the label of a log store.
      labelled =
          !ProbeRecords.begins(buffer, from, to) && !JsonExport.member(buffer, from, to).isEmpty();
    }
    boolean aside = labelled && from < to && buffer[from] == '{';
    if (aside || !line(buffer, from, to)) {
      int at = LineParts.json(buffer, from, to);
      // Skip JSON that follows a klog header, because it is part of a message and not an exported
      // record. gRPC's connection errors contain such JSON.
      if (at >= 0 && !LineParts.hasClientHeader(buffer, from, at)) {
        prefixMember = parts.member(buffer, from, at);
        records.line(buffer, at, to, line);
        prefixMember = "";
      } else if (ByteSearch.find(buffer, from, to, LOGFMT) >= 0
          && ByteSearch.find(buffer, from, to, LOGFMT_MESSAGE) >= 0) {
        prefixMember =
            parts.member(buffer, from, Math.max(from, ByteSearch.find(buffer, from, to, TIME)));
        stored(LogfmtLine.of(ByteSearch.text(buffer, from, to), line));
        prefixMember = "";
      } else if (!foreign(buffer, from, to) && MemberHeading.mayBeHeading(buffer, from, to)) {
        heading.line(ByteSearch.text(buffer, from, to), line);
        streams.section(heading.program());
      }
    }
  }

  /** Processes a line that was extracted from a log store export. */
  private void stored(StoredLine line) {
    number = line.number();
    store = line.member().isEmpty() ? line.of(prefixMember) : line;
    if (!any(line.text()) && line.ofEtcd() && mayBeBareMessage(line.text())) {
      any(line.time() + " etcd: " + line.text());
    }
  }

  /**
   * Returns whether the text may be a message that etcd 3.4 sent directly to journald. Such a
   * message has no timestamp or level.
   */
  private static boolean mayBeBareMessage(String text) {
    byte[] bytes = ByteSearch.ascii(text + " ".repeat(LineSplitter.SLACK));
    return !text.startsWith("{")
        && !LineParts.hasClientHeader(bytes, 0, bytes.length - LineSplitter.SLACK);
  }

  /** Processes a line that was rejoined after wrapping. */
  private void whole(String text, long line) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    line(Arrays.copyOf(bytes, bytes.length + LineSplitter.SLACK), 0, bytes.length, line);
  }

  private boolean any(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return any(Arrays.copyOf(bytes, bytes.length + LineSplitter.SLACK), 0, bytes.length);
  }

  private boolean any(byte[] buffer, int from, int to) {
    return line(buffer, from, to) || foreign(buffer, from, to);
  }

  private boolean foreign(byte[] buffer, int from, int to) {
    controlPlane.read(buffer, from, to, streams.program(), number);
    boolean read =
        foreign.read(buffer, from, to, streams, source, number)
            || starts.read(buffer, from, to, number);
    understood += read ? 1 : 0;
    return read;
  }

  /**
   * Processes a line and returns whether etcd or etcd-probe wrote it.
   *
   * <p>All lines are rejected if the log is known to come from an unrelated program. Otherwise a
   * line in etcd's full log format is accepted. A message without etcd's timestamp and level is
   * accepted only if the log may come from etcd.
   */
  private boolean line(byte[] buffer, int from, int to) {
    Program program = streams.program();
    if (program == Program.OTHER) {
      return false;
    }
    if (!parts.of(buffer, from, to)) {
      if (own.line(buffer, from, to, source, number)) {
        understood++;
        return true;
      }
      if (!program.mayBeEtcd() || !parts.ofJournal(buffer, from, to)) {
        return false;
      }
      if (PHRASES.of(buffer, parts.message(), parts.messageEnd()) == null
          && fields.raftId().length() < LogStreams.ID_DIGITS) {
        return unknownJournalLine(buffer, from, to);
      }
    }
    event(from);
    return true;
  }

  /**
   * Processes a journald line with an unknown message. The line does not extend the time range that
   * the log covers, because journald may use a different time zone than etcd.
   */
  private boolean unknownJournalLine(byte[] buffer, int from, int to) {
    if (parts.ofEtcd()) {
      understood++;
      if (foreign.inTimeRange(buffer, from, to)) {
        errors.take(parts, fields, null, false, number);
      }
    }
    return parts.ofEtcd();
  }

  /**
   * Returns the line's member from the log store metadata, prefix or heading, or an empty string if
   * unknown.
   *
   * @param prefix the member named in the line's prefix; empty if none
   */
  private String writer(String prefix) {
    String member = store.member().isEmpty() ? prefix : store.member();
    return member.isEmpty() ? heading.member() : member;
  }

  private void event(int from) {
    etcdFormatLines++;
    LogStream stream = streams.of(writer(parts.member()));
    long at = parts.nanos(store.time());
    if (stream == null || at == LogTimestamp.NONE) {
      return;
    }
    KnownMessage phrase = PHRASES.of(parts.bytes(), parts.message(), parts.messageEnd());
    if (!stream.isMember() && parts.json() && !EtcdPackages.mayContain(fields.writer())) {
      // Other programs log some of the same messages, such as "failed to start".
      phrase = null;
    }
    String raftId = phrase == null ? fields.raftId() : "";
    if (raftId.length() < LogStreams.ID_DIGITS && !stream.isMember()) {
      // Ignore an ID that is too short to be an etcd member ID. It may be an ordinary word such as
      // "add", which is valid hexadecimal. It may also come from another program that uses Raft and
      // numbers its members from 1.
      raftId = "";
    }
    stream = phrase == null ? streams.withId(stream, raftId) : namedStream(stream, phrase);
    streams.at(stream, at, phrase);
    peers.writer(stream.key());
    stream.seen(at, parts.zoned());
    stream.program(parts.program());
    if (parts.zoned() && stream.needsPrefixOffset(at)) {
      stream.prefixOffset(at, foreign.prefixOffset(from, at));
    }
    long added = stream.added();
    long latest = parts.coarse() ? at + COARSE_NANOS : at;
    if (phrase != null) {
      stream.known();
      if (stream.cluster().isEmpty() && WITH_CLUSTER.contains(phrase)) {
        stream.cluster(fields.word("cluster-id", " cluster "));
      }
      events.read(phrase, new LogLine(stream, at, latest, source, number));
    } else if (!raftId.isEmpty()) {
      raft.read(new LogLine(stream, at, latest, source, number), raftId);
    }
    if (!stream.isMember() && EtcdPackages.contains(fields.writer())) {
      stream.known();
    }
    if (stream.isMember()) {
      fromMember = true;
      stream.runsEtcd();
    }
    if (parts.isInfoOrBelow()) {
      stream.informed();
    }
    if (parts.isErrorOrAbove() && stream.isMember()) {
      events.readError(phrase, new LogLine(stream, at, latest, source, number));
    }
    if (stream.added() == added && stream.inTimeRange(at) && stream.isMember()) {
      errors.take(parts, fields, phrase, stream.starting(), number);
    }
  }

  /**
   * Returns the {@link LogStream} of the member that the message names. Returns {@code stream} if
   * the message names no member.
   */
  private LogStream namedStream(LogStream stream, KnownMessage phrase) {
    return switch (phrase) {
      case STARTED -> streams.withName(stream, fields.word("name", null));
      case NAME -> streams.withName(stream, fields.word(null, "name = "));
      case MEMBER -> streams.begun(stream, fields.word("local-member-id", "starting member "));
      case STREAM_LOST, ROUTINE -> streams.withId(stream, fields.word("local-member-id", null));
      case SERVES, NOT_PUBLISHED ->
          streams.withName(
              streams.withId(stream, fields.word("local-member-id", null)),
              fields.word(null, "{Name:"));
      case NODE -> streams.withId(stream, fields.word(null, "raft.node: "));
      default -> stream;
    };
  }
}
