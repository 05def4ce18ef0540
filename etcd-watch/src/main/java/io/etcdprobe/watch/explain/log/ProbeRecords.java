package io.etcdprobe.watch.explain.log;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.core.attribution.host.UsageText;
import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.Event.Origin;
import io.etcdprobe.core.explain.event.EventStore;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.event.TimeRange;
import io.etcdprobe.core.explain.evidence.SourceSummary;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.ProtectionEvent;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.watch.client.parse.JsonSource;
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

/**
 * Lines that etcd-probe wrote itself: reports of a watch or a sidecar, and the events of a sidecar.
 * Each has the time, and what was found then.
 */
final class ProbeRecords {

  private static final SearchText BEGIN = SearchText.of("{\"schema\":\"etcd-probe/");
  private static final int PREFIX_BYTES = 600;
  private static final int MAX_MEMBERS = 256;

  /** Characters of a sentence about the users of the disk. */
  private static final int QUOTED = 400;

  /** More clusters, or elections, come from garbage only. */
  private static final int MOST = 100_000;

  /** Several watches see one election within this time. */
  private static final long SAME_NANOS = 5_000_000_000L;

  /** A watch proves within this time that a leader change was a planned move. */
  private static final long PROOF_NANOS = 30_000_000_000L;

  /** A change of the leader, at the time of the first report that showed it. */
  private record Change(String from, String to, long at, Origin origin) {}

  private final EventStore events;
  private final long fromNanos;
  private final long toNanos;
  private boolean ledOnce;
  private int electionsKept;

  /** From when to when each member is named. */
  private final Map<String, TimeRange> members = new LinkedHashMap<>();

  /** The last leader, by the names of the clusters in one file. */
  private final Map<String, String> leaders = new HashMap<>();

  /** The last leader change that is not known to be a planned move, by cluster. */
  private final Map<String, Change> changes = new HashMap<>();

  /** The last count of planned moves, by cluster. */
  private final Map<String, Long> moves = new HashMap<>();

  /** When each file had an election, by the names of the cluster and of the new leader. */
  private final Map<List<String>, NavigableSet<Long>> elections = new HashMap<>();

  ProbeRecords(EventStore events, long fromNanos, long toNanos) {
    this.events = events;
    this.fromNanos = fromNanos;
    this.toNanos = toNanos;
  }

  /** Begins a file: another watch wrote it, or wrote it at another time. */
  void file() {
    leaders.clear();
    changes.clear();
    moves.clear();
  }

  /** Takes a line if it is ours, and returns whether it is. */
  boolean line(byte[] bytes, int from, int to, String source, long number) {
    int at = ByteSearch.find(bytes, from, Math.min(to, from + PREFIX_BYTES), BEGIN);
    if (at < 0) {
      return false;
    }
    try (JsonParser json = JsonSource.of(bytes, at, to - at)) {
      JsonNode report = Json.mapper().readTree(json);
      Instant time = Instant.parse(text(report, "time"));
      long nanos = Math.addExact(time.getEpochSecond() * 1_000_000_000L, time.getNano());
      if (nanos >= fromNanos && nanos <= toNanos) {
        report(report, nanos, Origin.line(source, number));
      }
      return true;
    } catch (IOException | DateTimeException cut) {
      return false;
    }
  }

  /** Whether a report named a leader, so that the next one would show another. */
  boolean showsElections() {
    return ledOnce;
  }

  /** The members that the reports name. */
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

  /** Takes a report with its findings, or an event, which is one finding. */
  private void report(JsonNode report, long at, Origin origin) {
    if (text(report, "schema").startsWith("etcd-probe/protection/")) {
      protection(report, at, origin);
      return;
    }
    report.path("members").forEach(member -> seen(text(member, "name"), at));
    JsonNode cluster = report.path("cluster");
    leader(text(cluster, "name"), text(cluster, "leader"), at, origin);
    moves(text(cluster, "name"), cluster.path("leader_moves").asLong(), at);
    report.path("findings").forEach(finding -> finding(finding, at, origin));
    String event = text(report, "event");
    if (!event.isEmpty() && !event.equals("ended")) {
      finding(report, at, origin);
    }
  }

  private void leader(String cluster, String leader, long at, Origin origin) {
    if (leader.isEmpty()) {
      return;
    }
    ledOnce = true;
    if (leaders.size() >= MOST) {
      file();
    }
    String before = leaders.put(cluster, leader);
    if (!leader.equals(before)) {
      seen(leader, at);
      add(EventType.LEADER_FOUND, leader, key(leader), at, origin);
      if (before != null) {
        long first = firstSeen(cluster, leader, at, origin);
        changes.put(cluster, new Change(before, leader, first, origin));
      }
    }
  }

  /** Marks the last leader change as planned if the count of moves has grown since. */
  private void moves(String cluster, long count, long at) {
    if (!leaders.containsKey(cluster)) {
      return;
    }
    Long before = moves.put(cluster, count);
    Change change = before != null && count > before ? changes.remove(cluster) : null;
    if (change != null && at - change.at <= PROOF_NANOS) {
      add(EventType.HANDED_OVER, change.to, key(change.from), change.at, change.origin);
    }
  }

  /** Takes an event of {@code --protect}. Only a completed move says something about etcd. */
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
    String users = OneLine.cut(UsageText.of(text(finding, "text")), QUOTED);
    String quote = users.isEmpty() ? null : "meanwhile " + users;
    add(
        EventType.WARNED_OF,
        member,
        text(finding, "cause"),
        at,
        new Origin(origin.source(), origin.line(), null, quote));
  }

  /** Adds an election unless another watch had it, and returns the time of the one that counts. */
  private long firstSeen(String cluster, String leader, long at, Origin origin) {
    if (electionsKept++ < MOST) {
      NavigableSet<Long> known =
          elections.computeIfAbsent(List.of(cluster, leader), key -> new TreeSet<>());
      Long same = known.ceiling(at - SAME_NANOS);
      if (same != null && same <= at + SAME_NANOS) {
        return same;
      }
      known.add(at);
    }
    add(EventType.BECAME_LEADER, leader, "", at, origin);
    return at;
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

  /** Returns a string field, or an empty string if there is none. */
  private static String text(JsonNode object, String key) {
    return Objects.requireNonNullElse(object.path(key).textValue(), "");
  }
}
