package io.etcdprobe.logs.log;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.Event.Origin;
import io.etcdprobe.core.explain.event.EventStore;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.event.TimeRange;
import io.etcdprobe.core.explain.evidence.SourceSummary;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.ProtectionEvent;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.timeline.Harm;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the JSON lines that etcd-probe itself writes. These are reports from {@code etcd-probe
 * watch} or the sidecar, and events from the sidecar. Each line has a timestamp and the problems
 * found at that time.
 */
final class ProbeRecords {

  private static final int MAX_MEMBERS = 256;

  /**
   * A report may list the processes that used the disk. This is the maximum number of characters to
   * quote from that text.
   */
  private static final int QUOTED = 400;

  /** The maximum number of elections to store. Only invalid input has more. */
  private static final int MAX_ENTRIES = 100_000;

  /**
   * Several runs of {@code etcd-probe watch} may report the same new leader. Reports within this
   * time of each other count as one election.
   */
  private static final long SAME_NANOS = 5_000_000_000L;

  /**
   * A leader change counts as a planned transfer only if a report of {@code etcd-probe watch}
   * confirms the transfer within this time.
   */
  private static final long PROOF_NANOS = 30_000_000_000L;

  /**
   * A leader change.
   *
   * @param at the time of the first report that showed the new leader
   */
  private record Change(String from, String to, long at, Origin origin) {}

  private final EventStore events;
  private final long fromNanos;
  private final long toNanos;
  private final Map<List<Object>, Harm> harms = new HashMap<>();
  private boolean ledOnce;
  private int electionsKept;

  /**
   * The time of the latest leader transfer made by {@code --protect}. Each report repeats the
   * recent events, so this time is used to skip transfers that were already read.
   */
  private long protectedNanos = Long.MIN_VALUE;

  /** The time range in which each member appears in the records. */
  private final Map<String, TimeRange> members = new LinkedHashMap<>();

  /** The latest leader in the current file. */
  private @Nullable String lastLeader;

  /** The latest leader change, until it is found to be a planned transfer. */
  private @Nullable Change change;

  /** The latest count of planned leader transfers. */
  private long moves;

  /** The times at which each leader was elected, in all files. */
  private final Map<String, NavigableSet<Long>> elections = new HashMap<>();

  ProbeRecords(EventStore events, long fromNanos, long toNanos) {
    this.events = events;
    this.fromNanos = fromNanos;
    this.toNanos = toNanos;
  }

  /**
   * Resets the state for a new file, which comes from a different run of {@code etcd-probe watch}
   * or a different time.
   */
  void file() {
    lastLeader = null;
    change = null;
    protectedNanos = Long.MIN_VALUE;
  }

  /** Reads an etcd-probe record, and returns whether it is valid. */
  boolean line(String json, String source, long number) {
    try {
      JsonNode report = Json.mapper().readTree(json);
      long nanos = nanos(report);
      if (nanos >= fromNanos && nanos <= toNanos) {
        report(report, nanos, Origin.line(source, number));
      }
      return true;
    } catch (IOException | DateTimeException cut) {
      return false;
    }
  }

  /**
   * Returns whether any report named a leader, which means that leader changes would be visible.
   */
  boolean showsElections() {
    return ledOnce;
  }

  /** Returns a summary for each member named in the reports. */
  List<SourceSummary> summaries() {
    List<SourceSummary> summaries = new ArrayList<>();
    members.forEach((member, time) ->
        summaries.add(
            new SourceSummary(
                key(member), member, "", member, time, 0, null, true, true, ledOnce, List.of())));
    return summaries;
  }

  private static String key(String member) {
    return member.equals(Finding.CLUSTER) ? member : "watched " + member;
  }

  /**
   * Reads a report or an event. A report lists several findings, and an event describes a single
   * finding.
   */
  private void report(JsonNode report, long at, Origin origin) {
    if (text(report, "schema").startsWith("etcd-probe/protection/")) {
      protection(report, at, origin);
      return;
    }
    report.path("members").forEach(member -> seen(text(member, "name"), at));
    JsonNode cluster = report.path("cluster");
    leader(text(cluster, "leader"), at, origin);
    moves(cluster.path("leader_moves").asLong(), at);
    for (JsonNode event : report.path("protection").path("events")) {
      long time = nanos(event);
      if (time > protectedNanos && time >= fromNanos) {
        protectedNanos = time;
        protection(event, time, origin);
      }
    }
    report.path("findings").forEach(finding -> finding(finding, at, origin));
    String event = text(report, "event");
    if (!event.isEmpty() && !event.equals("ended")) {
      finding(report, at, origin);
    } else if (!event.isEmpty()) {
      harm(report, at);
    }
  }

  private void leader(String leader, long at, Origin origin) {
    if (leader.isEmpty()) {
      return;
    }
    ledOnce = true;
    String before = lastLeader;
    lastLeader = leader;
    if (!leader.equals(before)) {
      seen(leader, at);
      add(EventType.LEADER_FOUND, leader, key(leader), at, origin);
      if (before != null) {
        change = new Change(before, leader, firstSeen(leader, at, origin), origin);
      }
    }
  }

  /**
   * Marks the last leader change as a planned transfer if the reported number of leader transfers
   * has increased.
   */
  private void moves(long count, long at) {
    if (change != null && count > moves && at - change.at <= PROOF_NANOS) {
      add(EventType.HANDED_OVER, change.to, key(change.from), change.at, change.origin);
      change = null;
    }
    moves = count;
  }

  /**
   * Reads an event from the {@code --protect} option, which moves the leadership to another member.
   * Only a completed leader transfer is relevant.
   */
  private void protection(JsonNode event, long at, Origin origin) {
    String from = text(event, "member");
    String to = text(event, "target");
    if (text(event, "event").equals(ProtectionEvent.Kind.MOVED.key())
        && !from.isEmpty()
        && !to.isEmpty()) {
      seen(from, at);
      seen(to, at);
      add(EventType.HANDED_OVER, to, key(from), at, origin);
      add(EventType.LEADER_FOUND, to, key(to), at, origin);
    }
  }

  private void finding(JsonNode finding, long at, Origin origin) {
    String member = text(finding, "member");
    if (member.isEmpty() || text(finding, "severity").equals(Severity.INFO.key())) {
      return;
    }
    seen(member, at);
    harm(finding, at);
    String load = OneLine.cut(load(finding.path("culprit").path("contributors")), QUOTED);
    String quote = load.isEmpty() ? reason(finding.path("reason")) : "load from " + load;
    add(
        EventType.WARNED_OF,
        member,
        text(finding, "cause"),
        at,
        new Origin(origin.source(), origin.line(), null, quote));
  }

  /**
   * Adds an election and returns its time. If another run of {@code etcd-probe watch} already
   * reported the same election, adds nothing and returns the time from that run.
   */
  private long firstSeen(String leader, long at, Origin origin) {
    if (electionsKept++ < MAX_ENTRIES) {
      NavigableSet<Long> known = elections.computeIfAbsent(leader, key -> new TreeSet<>());
      Long same = known.ceiling(at - SAME_NANOS);
      if (same != null && same <= at + SAME_NANOS) {
        return same;
      }
      known.add(at);
    }
    add(EventType.BECAME_LEADER, leader, "", at, origin);
    return at;
  }

  /** Returns what the reports say that clients lost in a period. */
  Stream<Harm> harm(TimeRange period) {
    return harms.values().stream()
        .filter(each ->
            TimeRange.of(new TimeRange.Moments(each.from(), each.to()))
                .overlaps(period.fromNanos(), period.toNanos()));
  }

  private void harm(JsonNode node, long at) {
    try {
      Finding found = Json.mapper().treeToValue(node, Finding.class);
      List<String> through =
          found.member().equals(Finding.CLUSTER) ? List.of() : List.of(found.member());
      found
          .harm()
          .filter(_ -> harms.size() < MAX_ENTRIES)
          .ifPresent(kind ->
              harms.put(
                  List.of(kind, through, found.since()),
                  new Harm(kind, through, found.since(), Instant.EPOCH.plusNanos(at))));
    } catch (IOException ofAnotherVersion) {
      // The finding is still a warning.
    }
  }

  private static @Nullable String reason(JsonNode reason) {
    try {
      return reason.isObject()
          ? OneLine.brief(Json.mapper().treeToValue(reason, StallReason.class).text("etcd"))
          : null;
    } catch (IOException ofAnotherVersion) {
      return null;
    }
  }

  private static String load(JsonNode contributors) {
    List<String> load = new ArrayList<>();
    for (JsonNode each : contributors) {
      try {
        Contributor contributor = Json.mapper().treeToValue(each, Contributor.class);
        if (contributor != null) {
          load.add(contributor.name() + ", " + contributor.amount());
        }
      } catch (IOException invalid) {
        // The finding is still evidence without this name.
      }
    }
    return String.join("; ", load);
  }

  private void seen(String member, long at) {
    if (!member.equals(Finding.CLUSTER)
        && (members.size() < MAX_MEMBERS || members.containsKey(member))) {
      members.merge(member, new TimeRange(at, at), TimeRange::and);
    }
  }

  private void add(EventType type, String member, String peer, long at, Origin origin) {
    events.add(Event.of(type, key(member), peer, at, at, 1, Double.NaN, Double.NaN, origin));
  }

  /** Returns the time of a record, in nanoseconds since the epoch. */
  private static long nanos(JsonNode record) {
    Instant time = Instant.parse(text(record, "time"));
    return Math.addExact(time.getEpochSecond() * 1_000_000_000L, time.getNano());
  }

  /** Returns a string field, or an empty string if there is none. */
  private static String text(JsonNode object, String key) {
    return Objects.requireNonNullElse(object.path(key).textValue(), "");
  }
}
