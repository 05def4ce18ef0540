package io.etcdprobe.logs.log;

import io.etcdprobe.core.common.text.Plural;
import io.etcdprobe.core.incident.event.EventStore;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.ClientCounter;
import io.etcdprobe.core.incident.evidence.PeerNames;
import io.etcdprobe.core.incident.evidence.SourceFacts;
import io.etcdprobe.logs.catalog.LineRule.Reader;
import io.etcdprobe.logs.catalog.LogMessage;
import io.etcdprobe.logs.catalog.SplitLines;
import io.etcdprobe.logs.log.LogRecord.Format;
import io.etcdprobe.logs.log.LogRecord.Level;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads logs into events. {@link LineSplitter} splits the bytes into lines, {@link LineDecoder}
 * decodes each line into a {@link LogRecord}, and {@link LogStreams} finds the member that wrote
 * it. {@link MessageEvents} and {@link RaftEvents} then turn it into events.
 *
 * <p>The logs can have any size, and can be read in any order. Not thread-safe.
 */
public final class LogReader {

  /** The readers of the messages that contain the ID of the member's cluster. */
  private static final Set<Reader> WITH_CLUSTER =
      Set.of(Reader.MEMBER, Reader.PEER_ADDED, Reader.SERVES);

  /** Matches a message that {@code journalctl -o json} omitted because of its length. */
  private static final Pattern OMITTED = Pattern.compile("\"MESSAGE\" ?: ?null");

  private final EventStore events;
  private final ZoneId zone;
  private final TimeRange range;
  private final LineSplitter splitter = new LineSplitter();
  private final LogStreams streams;
  private final PeerNames peers = new PeerNames();
  private final ClientCounter clients = new ClientCounter();
  private final VoteRequests votes = new VoteRequests();
  private final ControlPlaneLines controlPlane;
  private long lines;

  /**
   * Creates a reader for a time range. Lines outside the range are used only to identify members.
   *
   * @param events receives the events. They identify a member by the {@linkplain LogStream#key key
   *     of its log} rather than by its name.
   * @param zone the time zone for timestamps that have none, such as capnslog's
   * @param fromNanos the start of the range, in nanoseconds since the epoch
   * @param toNanos the end of the range, in nanoseconds since the epoch
   */
  LogReader(EventStore events, ZoneId zone, long fromNanos, long toNanos) {
    this.events = events;
    this.zone = zone;
    this.range = new TimeRange(fromNanos, toNanos);
    this.streams = new LogStreams(events, fromNanos, toNanos);
    this.controlPlane =
        new ControlPlaneLines(new LogFile("", "", new TimestampParser(zone), range));
  }

  /**
   * Starts a log.
   *
   * @param head the start of the log's content
   * @param source the file name to show to the user
   * @param path the file's path. It shows which files are rotated parts of the same log.
   * @param saved receives the lines of etcd-probe itself
   */
  Reading start(String head, String source, String path, EventLines saved) {
    LogFile file = new LogFile(source, head, new TimestampParser(zone), range);
    streams.file(path);
    controlPlane.file(file);
    return new Reading(file, saved);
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

  /**
   * Assigns the logs to members. Call this once, after all logs are read.
   *
   * @throws UnsupportedInputException if the logs are from several clusters
   */
  MemberLogs finish() {
    votes.addLate(events);
    return new MemberLogs(streams.logs(), peers);
  }

  /** See {@link VoteRequests#clockDifference}. */
  Optional<Duration> clockDifference() {
    return votes.clockDifference();
  }

  /** Returns how many lines all files have had so far. */
  long lines() {
    return lines;
  }

  /** Returns the peer names and addresses that the members logged. */
  PeerNames peers() {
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
  boolean showElections() {
    return streams.showElections();
  }

  /** The reading of one file. */
  final class Reading {

    private final LogFile file;
    private final EventLines saved;
    private final LineDecoder decoder;
    private final ForeignLines foreign;
    private final StartFailures starts;
    private final OtherWarnings errors = new OtherWarnings();

    /** Whether the file is YAML but no manifest, whose status may quote a log. */
    private final boolean yamlExport;

    private long number;
    private long understood;
    private long omitted;
    private long firstUnread;
    private long firstUntimed;
    private boolean table;
    private boolean timeless;
    private boolean ofProbe;

    /**
     * The number of lines in etcd's log format. Other programs use the same format, so these lines
     * count as etcd's only if the file is known to come from a member.
     */
    private long etcdFormatLines;

    private boolean fromMember;

    private final SplitLines splits = new SplitLines();

    private Reading(LogFile file, EventLines saved) {
      this.file = file;
      this.saved = saved;
      this.yamlExport =
          LogName.MANIFEST.matcher(file.source()).matches() && !file.head().contains("apiVersion");
      this.decoder = new LineDecoder(file.times());
      this.foreign = new ForeignLines(file, streams);
      this.starts = new StartFailures(file, streams);
    }

    /**
     * Reads the log to its end and leaves the stream open.
     *
     * @param export the form of the file if it is an export of a log store; otherwise null
     * @throws IOException if the stream fails. Events from earlier lines are kept.
     */
    void read(InputStream in, Exports.@Nullable Form export) throws IOException {
      if (export == null) {
        splitter.read(in, this::line, this::skip);
      } else {
        table = export.csv();
        new ExportedLines(this::line).read(in, export);
      }
      streams.endFile();
      understood += (foreign.end() ? 1 : 0) + starts.end();
      if (etcdFormatLines == 0
          && understood == 0
          && !ofProbe
          && saved.isEmpty()
          && (number <= UntimedLines.MAX_LINES || file.head().startsWith("panic: "))
          && streams.program().mayBeEtcd()) {
        long all = number;
        UntimedLines.read(
            file.head(),
            (placed, line, timed) -> {
              number = line;
              decoder.decode(placed).forEach(record -> timeless |= take(record) && !timed);
            });
        number = all;
      }
      understood += starts.endExcerpt();
    }

    /**
     * Returns the result.
     *
     * @param problem why the log could not be read completely; null if it could
     */
    SourceFacts facts(@Nullable String problem) {
      return new SourceFacts(
          file.source(),
          SourceFacts.Kind.LOG,
          number,
          understood(),
          problem == null ? missing() : problem,
          understood() == 0 ? foreign.client() : null,
          understood() == 0 ? null : errors.first(),
          understood() == 0 ? List.of() : errors.counted());
    }

    /** Describes what is missing from the log, such as timestamps, or returns null. */
    private @Nullable String missing() {
      if (streams.mixed()) {
        return "mixes lines of several members, and many do not name their member. Pass each"
            + " member's log separately, or use kubectl logs --prefix";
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
      return unread();
    }

    /** Describes the entries of etcd that could not be read, or returns null if there are none. */
    @Nullable String unread() {
      if (firstUntimed > 0) {
        return "has lines of etcd whose time cannot be read (line %d). For a journal, use journalctl -o short-iso"
            .formatted(firstUntimed);
      }
      if (firstUnread > 0 && table) {
        return "has no time that can be read in row %d. Export it again with ISO 8601 times, and do not save it in a spreadsheet"
            .formatted(firstUnread);
      }
      if (firstUnread > 0) {
        return starts.bare()
            ? "has lines without their times. Export the journal again without -o cat"
            : "has etcd messages in a form that cannot be read (line %d). Pass the original log, or export it as CSV or JSON"
                .formatted(firstUnread);
      }
      return omitted == 0
          ? null
          : "lacks "
              + Plural.of(omitted, "long line")
              + ", which journalctl writes only with --all";
    }

    /** Returns whether the start of the file has lines that were wrapped, joined or cut off. */
    boolean hasBrokenLines() {
      LineDecoder fresh = new LineDecoder(new TimestampParser(zone));
      SplitLines rests = new SplitLines();
      // A client can write what looks like the start of another line.
      return Exports.hasBrokenLines(file.head())
          && Exports.hasBrokenLines(
              Stream.of(file.head().split("\n", -1))
                  .filter(line -> !rests.isRest(line))
                  .filter(line ->
                      fresh.decode(line).stream()
                          .noneMatch(each -> each.mayQuoteEntries() && each.isComplete()))
                  .collect(Collectors.joining("\n")));
    }

    /** Returns whether the file begins with a JSON line of etcd-probe, and has none of etcd. */
    boolean isProbeOutput() {
      return ofProbe && understood() == 0;
    }

    /** Returns how many lines came from etcd. */
    long understood() {
      return understood + (fromMember ? etcdFormatLines : 0);
    }

    /**
     * Returns whether the log has a failed health check or an unrecognized error. If it does, the
     * cluster cannot be reported as healthy.
     */
    boolean hasUnexplainedError() {
      return understood() > 0 && errors.unexplained();
    }

    /** See {@link OtherWarnings#onlyFailedChecks}. */
    @Nullable TimeRange onlyFailedChecks() {
      return errors.onlyFailedChecks();
    }

    private void line(String raw) {
      String line = PlainLine.of(raw);
      number++;
      lines++;
      if (splits.isRest(raw)) {
        return;
      }
      int read = 0;
      List<LogRecord> records = decoder.decode(line);
      for (LogRecord record : records) {
        if (take(record)) {
          read++;
        } else if (record.message().equals(line)) {
          streams.heading(line, number);
          omitted +=
              line.startsWith("{")
                      && streams.program() != Program.OTHER
                      && OMITTED.matcher(line).find()
                  ? 1
                  : 0;
        }
      }
      if (firstUntimed == 0 && lacksTime(line, records)) {
        firstUntimed = number;
      }
      if (firstUnread == 0
          && hasUnread(line, read)
          && records.stream().noneMatch(LogRecord::mayQuoteEntries)) {
        firstUnread = number;
      }
    }

    /** Returns whether a line has etcd's tag or is in a member's log, and its time was not read. */
    private boolean lacksTime(String line, List<LogRecord> records) {
      if (records.isEmpty() || streams.program() == Program.OTHER) {
        return false;
      }
      LogRecord record = records.getFirst();
      return switch (record.format()) {
        case OTHER ->
            record.message().equals(line) && SyslogHeader.hasUnreadableTime(line, file.times());
        case PROBE -> false;
        default -> record.time() == null && (fromMember || record.isRecognized());
      };
    }

    private void skip(String rest) {
      firstUnread = firstUnread == 0 && hasUnread(rest, 0) ? number : firstUnread;
    }

    private boolean hasUnread(String line, int read) {
      return (yamlExport || streams.program() != Program.OTHER)
          && (Exports.hasUnreadEntries(line, read)
              || (read == 0 && Exports.hasMessage(line, file.head())));
    }

    /**
     * Processes a record and returns whether it is from or about etcd.
     *
     * <p>All records are rejected if the log is known to come from an unrelated program. Otherwise
     * a line in etcd's full log format is accepted. A message without etcd's timestamp and level is
     * accepted only if the log may come from etcd.
     */
    private boolean take(LogRecord record) {
      Format format = record.format();
      if (streams.program() == Program.OTHER && format != Format.OTHER) {
        return false;
      }
      if (format == Format.OTHER || (format == Format.JOURNAL && !streams.program().mayBeEtcd())) {
        LogRecord other = record.withoutCaller();
        controlPlane.read(other.message(), streams.program(), number);
        return count(foreign.read(other, number) || starts.read(other, number));
      }
      if (format == Format.PROBE) {
        // A node's journal has these lines too, and they can quote the errors of etcd.
        // Only the first line says what the file is, because a client may have written a later one.
        ofProbe |= number == 1;
        saved.read(record.message());
        return false;
      }
      Timestamp time = record.time();
      LogMessage message = record.known();
      starts.ofEtcd(record, message, number);
      if (format == Format.JOURNAL && message == null && !record.isRecognized()) {
        // The line does not extend the time range that the log covers, because journald may use a
        // different time zone than etcd.
        if (time == null || file.inTimeRange(time.nanos())) {
          errors.remember(new OwnText(record, null), number);
        }
        return count(true);
      }
      etcdFormatLines++;
      LogStream stream = streams.of(record, "");
      if (stream != null && time != null) {
        etcdLine(record, message, time, stream);
      }
      return true;
    }

    private boolean count(boolean ofEtcd) {
      understood += ofEtcd ? 1 : 0;
      return ofEtcd;
    }

    /**
     * Processes a line in etcd's format.
     *
     * @param log the writer according to the line's origin. The message may name another one.
     */
    private void etcdLine(
        LogRecord record, @Nullable LogMessage known, Timestamp time, LogStream log) {
      // Other programs log some of the same messages, such as "failed to start".
      boolean otherProgram =
          !log.isMember()
              && record.format() == Format.ZAP
              && !EtcdPackages.mayContain(record.goPackage());
      LogMessage message = otherProgram ? null : known;
      Reader reader = message == null ? Reader.NONE : message.rule().reader();
      String raftId = reader == Reader.NONE ? record.raftId() : "";
      if (raftId.length() < LogStreams.ID_DIGITS && !log.isMember()) {
        // Ignore an ID that is too short to be an etcd member ID. It may be an ordinary word such
        // as "add", which is valid hexadecimal. It may also come from another program that uses
        // Raft and numbers its members from 1.
        raftId = "";
      }
      OwnText own = new OwnText(record, message);
      LogStream writer =
          reader == Reader.NONE ? streams.withId(log, raftId) : streams.named(log, reader, own);
      long at = time.nanos();
      streams.at(writer, at, message);
      peers.writer(writer.key());
      writer.seen(at, time.zoned());
      writer.program(record.origin().program());
      if (time.zoned()) {
        writer.measurePrefixOffset(at, record.origin().prefix(), file.times());
      }
      addEvents(
          record,
          own,
          message,
          raftId,
          new LogLine(writer, at, time.latest(), file.source(), number));
    }

    private void addEvents(
        LogRecord record, OwnText own, @Nullable LogMessage message, String raftId, LogLine line) {
      LogStream writer = line.writer();
      long before = writer.added();
      MessageEvents converter = new MessageEvents(own, peers, clients);
      if (message != null && message.rule().reader() == Reader.REJECTED) {
        writer.known();
        Handshake handshake = Handshake.of(record);
        converter.handshake(handshake, line);
        if (writer.added() == before && writer.inTimeRange(line.at())) {
          errors.note(record, handshake, line);
        }
      } else if (message != null && message.identifiesEtcd()) {
        writer.known();
        if (writer.cluster().isEmpty() && WITH_CLUSTER.contains(message.rule().reader())) {
          writer.cluster(own.word("cluster-id", " cluster "));
        }
        converter.read(message, line);
      } else if (!raftId.isEmpty()) {
        new RaftEvents(own, peers, votes).read(line, raftId);
      }
      if (record.level() == Level.INFO || record.level() == Level.UNKNOWN) {
        writer.informed();
      }
      if (writer.isMember()
          || EtcdPackages.contains(record.goPackage())
          || record.format() == Format.JOURNAL
          || (message != null
              && !message.general()
              && record.origin().program().isEmpty()
              && EtcdPackages.isCommon(record.goPackage()))) {
        fromMember = true;
        writer.runsEtcd();
        if (writer.added() == before || record.level().isError()) {
          converter.classify(message, line);
        }
        if (writer.added() == before && writer.inTimeRange(line.at())) {
          errors.take(record, own, message, line);
        }
      }
    }
  }
}
