package io.etcdprobe.logs.log;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.explain.SavedReports;
import io.etcdprobe.core.explain.event.Event.Origin;
import io.etcdprobe.core.explain.event.TimeRange;
import io.etcdprobe.core.explain.evidence.SourceSummary;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.FindingEvent;
import io.etcdprobe.core.finding.ProtectionEvent;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.history.LeaderChange;
import io.etcdprobe.core.watch.history.RecordedFinding;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the JSON lines that etcd-probe itself writes. These are reports from {@code etcd-probe
 * watch} or the sidecar, and events from the sidecar. Each line has a timestamp and the problems
 * found at that time.
 */
final class ProbeRecords {

  private static final int MAX_MEMBERS = 256;

  /** The most findings and leader changes that are kept. */
  private static final int MAX_ENTRIES = 5_000;

  /** The most warnings before the selected time that are followed to their end. */
  private static final int MAX_EARLIER = 50_000;

  /** A leader change was a planned transfer only if a report confirms that within this time. */
  private static final Duration PROOF = Duration.ofSeconds(30);

  private record Key(String member, Cause cause) {}

  /** One finding in all files. */
  private record Life(Key key, Instant since) {
    static Life of(Finding finding) {
      return new Life(new Key(finding.member(), finding.cause()), finding.since());
    }
  }

  /** An event whose finding has the severity from before it. */
  private record LaterEvent(Instant time, Finding finding, Origin origin) {}

  /** An event before the selected time, and whether a warning went on after it. */
  private record EarlierEvent(Instant time, Life life, boolean warns, String source) {
    EarlierEvent latest(EarlierEvent other) {
      return other.time.isBefore(time) ? this : other;
    }
  }

  private final long fromNanos;
  private final long toNanos;
  private final List<SavedReports.Entry> findings = new ArrayList<>();
  private final Map<LeaderChange, Origin> changes = new LinkedHashMap<>();
  private final Map<String, String> problems = new LinkedHashMap<>();
  private boolean ledOnce;

  /** The time range in which each member appears in the records. */
  private final Map<String, TimeRange> members = new LinkedHashMap<>();

  private final Map<Key, SavedReports.Entry> open = new LinkedHashMap<>();
  private final Map<Life, Instant> ends = new HashMap<>();

  /** Each finding's first event after the selected time, which shows what it was until then. */
  private final Map<Life, LaterEvent> changedLater = new LinkedHashMap<>();

  /** Each warning's last event before the selected time. */
  private final Map<Life, EarlierEvent> earlier = new LinkedHashMap<>();

  private Instant now = Instant.MIN;

  /** The latest leader in the current file; empty if there was none. */
  private String leader = "";

  /** The latest leader change, until it is found to be a planned transfer. */
  private @Nullable LeaderChange change;

  /** The latest count of planned leader transfers. */
  private long moves;

  ProbeRecords(long fromNanos, long toNanos) {
    this.fromNanos = fromNanos;
    this.toNanos = toNanos;
  }

  /** Ends the current file. The next one is from another run or another time. */
  void file() {
    findings.addAll(open.values());
    open.clear();
    leader = "";
    change = null;
  }

  /** Returns what all files say. */
  SavedReports finish() {
    file();
    // After a rotation, the end of a finding is in another file.
    findings.replaceAll(each -> endedLater(each) ? each.closed(true) : each);
    reportMissingEnds();
    changedLater.values().forEach(this::extendToEnd);
    changedLater.clear();
    return new SavedReports(findings, changes);
  }

  /** A warning without a later line may have gone on, or its sidecar may have been stopped. */
  private void reportMissingEnds() {
    Set<Life> followed = new HashSet<>(changedLater.keySet());
    findings.forEach(each -> followed.add(Life.of(each.finding().finding())));
    // A restarted sidecar reports the same problem as a new finding.
    Map<Map.Entry<String, Key>, EarlierEvent> latest = new LinkedHashMap<>();
    for (EarlierEvent each : earlier.values()) {
      latest.merge(Map.entry(each.source(), each.life().key()), each, EarlierEvent::latest);
    }
    for (EarlierEvent last : latest.values()) {
      if (last.warns() && !followed.contains(last.life())) {
        problems.putIfAbsent(
            last.source(),
            "does not show the end of an earlier warning. To see it, use --from "
                + last.time().truncatedTo(ChronoUnit.SECONDS));
      }
    }
    earlier.clear();
  }

  private boolean endedLater(SavedReports.Entry entry) {
    Instant end = ends.get(Life.of(entry.finding().finding()));
    return end != null && !end.isBefore(entry.finding().to());
  }

  /** Returns why a file was not read completely, by its name. */
  Map<String, String> problems() {
    return problems;
  }

  /** Reads an etcd-probe record, and returns whether it is valid. */
  boolean line(String json, String source, long number) {
    try {
      JsonNode record = Json.mapper().readTree(json);
      Instant time = time(record);
      Origin origin = Origin.line(source, number);
      if (nanos(time) < fromNanos && record.has("since")) {
        Cause.of(text(record, "cause")).ifPresent(cause -> earlierEvent(record, cause, source));
      }
      if (!selected(time) && !beganEarlier(record, time)) {
        return true;
      }
      if (findings.size() + open.size() + changes.size() + changedLater.size() >= MAX_ENTRIES) {
        List.copyOf(open.keySet()).forEach(key -> close(key, false));
        problems.put(source, "has too many findings. Select a time with --from and --to");
      } else if (selected(time)) {
        now = time;
        read(record, origin);
      } else {
        parse(record, origin).ifPresent(found -> laterEvent(record, found, origin));
      }
      return true;
    } catch (IOException | DateTimeException | ArithmeticException cut) {
      return false;
    }
  }

  /** Returns whether an event is after the selected time, and its finding began before that. */
  private boolean beganEarlier(JsonNode record, Instant time) {
    return nanos(time) > toNanos
        && record.has("since")
        && nanos(Instant.parse(text(record, "since"))) <= toNanos;
  }

  private void earlierEvent(JsonNode record, Cause cause, String source) {
    boolean note = text(record, "severity").equals(Severity.INFO.key());
    if (earlier.size() >= MAX_EARLIER) {
      problems.put(source, "has too many findings before --from. Remove its oldest lines");
    } else if (!note || is(FindingEvent.Kind.BETTER, record)) {
      Life life =
          new Life(new Key(text(record, "member"), cause), Instant.parse(text(record, "since")));
      boolean warns = !note && !is(FindingEvent.Kind.ENDED, record);
      earlier.merge(
          life, new EarlierEvent(time(record), life, warns, source), EarlierEvent::latest);
    }
  }

  private static boolean is(FindingEvent.Kind kind, JsonNode event) {
    return text(event, "event").equals(kind.key());
  }

  /** Returns an event's finding with the severity that it had until then. */
  private static Finding before(JsonNode event, Finding found) {
    return found.withSeverity(
        Stream.of(Severity.values())
            .filter(each -> each.key().equals(text(event, "severity_before")))
            .findFirst()
            .orElse(is(FindingEvent.Kind.BEGAN, event) ? Severity.INFO : found.severity()));
  }

  private void laterEvent(JsonNode record, Finding found, Origin origin) {
    changedLater.merge(
        Life.of(found),
        new LaterEvent(time(record), before(record, found), origin),
        BinaryOperator.minBy(Comparator.comparing(LaterEvent::time)));
  }

  /** Adds the part of a warning that lies before the end of the selected time. */
  private void extendToEnd(LaterEvent later) {
    now = Instant.EPOCH.plusNanos(toNanos);
    Finding found = later.finding();
    RecordedFinding whole = RecordedFinding.of(found, later.time());
    Instant to = Collections.min(List.of(whole.to(), now));
    if (found.severity() == Severity.INFO || whole.from().isAfter(to) || !selected(to)) {
      return;
    }
    Life life = Life.of(found);
    findings.stream()
        .filter(each -> each.lasts() && Life.of(each.finding().finding()).equals(life))
        .findFirst()
        .ifPresent(known -> {
          findings.remove(known);
          open.put(life.key(), known);
        });
    add(new RecordedFinding(whole.finding(), whole.from(), to), later.origin());
    close(life.key(), false);
  }

  private void read(JsonNode record, Origin origin) {
    String event = text(record, "event");
    if (text(record, "schema").startsWith("etcd-probe/protection/")) {
      protection(record, origin);
    } else if (event.isEmpty()) {
      report(record, origin);
    } else {
      parse(record, origin).ifPresent(found -> event(record, found, origin));
    }
  }

  private void report(JsonNode report, Origin origin) {
    report.path("members").forEach(member -> seen(text(member, "name")));
    JsonNode cluster = report.path("cluster");
    leader(text(cluster, "leader"), origin);
    long count = cluster.path("leader_moves").asLong();
    if (count > moves) {
      confirmTransfer(now);
    }
    moves = count;
    report.path("protection").path("events").forEach(event -> protection(event, origin));
    Set<Key> gone = new LinkedHashSet<>(open.keySet());
    for (JsonNode each : report.path("findings")) {
      parse(each, origin)
          .filter(found -> found.severity() != Severity.INFO)
          .ifPresent(found -> {
            add(RecordedFinding.of(found, now), origin);
            gone.remove(new Key(found.member(), found.cause()));
          });
    }
    gone.forEach(key -> close(key, true));
  }

  private void event(JsonNode event, Finding found, Origin origin) {
    Key key = new Key(found.member(), found.cause());
    boolean note = found.severity() == Severity.INFO;
    if (is(FindingEvent.Kind.BEGAN, event)) {
      close(key, false);
    }
    // Its earlier lines can be in another file, or before the selected time.
    Finding before = before(event, found);
    if (!open.containsKey(key) && before.severity().above(found.severity())) {
      add(RecordedFinding.of(before, now), origin);
    }
    if (!note || open.containsKey(key)) {
      add(RecordedFinding.of(found, now), origin);
    }
    if (note || is(FindingEvent.Kind.ENDED, event)) {
      close(key, true);
    }
  }

  private Optional<Finding> parse(JsonNode node, Origin origin) {
    try {
      return Optional.ofNullable(Json.mapper().treeToValue(node, Finding.class));
    } catch (IOException invalid) {
      problems.put(origin.source(), "has findings that are damaged, or from another version");
      // The finding is still evidence without these details.
      return node instanceof ObjectNode object && (node.has("culprit") || node.has("reason"))
          ? parse(object.remove(List.of("culprit", "reason")), origin)
          : Optional.empty();
    }
  }

  private void add(RecordedFinding latest, Origin origin) {
    Finding found = latest.finding();
    seen(found.member());
    open.merge(
        new Key(found.member(), found.cause()),
        new SavedReports.Entry(latest, origin, false, true),
        (known, _) ->
            new SavedReports.Entry(known.finding().and(latest), known.origin(), false, true));
  }

  private void close(Key key, boolean ended) {
    SavedReports.Entry entry = open.remove(key);
    if (entry != null) {
      findings.add(entry.closed(ended));
      if (ended) {
        ends.merge(
            Life.of(entry.finding().finding()), now, BinaryOperator.maxBy(Instant::compareTo));
      }
    }
  }

  private void leader(String named, Origin origin) {
    if (named.isEmpty() || named.equals(leader)) {
      return;
    }
    ledOnce = true;
    seen(named);
    if (!leader.isEmpty()) {
      change = new LeaderChange(now, leader, named, false);
      changes.put(change, origin);
    }
    leader = named;
  }

  /** Marks the latest leader change as planned, if a transfer at this time can be that change. */
  private void confirmTransfer(Instant time) {
    LeaderChange last = change;
    if (last != null && Duration.between(last.time(), time).abs().compareTo(PROOF) <= 0) {
      changes.put(
          new LeaderChange(last.time(), last.from(), last.to(), true),
          Objects.requireNonNull(changes.remove(last)));
      change = null;
    }
  }

  /** Reads an event of {@code --protect}. Each report repeats the recent ones. */
  private void protection(JsonNode event, Origin origin) {
    String from = text(event, "member");
    String to = text(event, "target");
    Instant time = time(event);
    if (text(event, "event").equals(ProtectionEvent.Kind.MOVED.key())
        && !from.isEmpty()
        && !to.isEmpty()
        && selected(time)) {
      seen(from);
      seen(to);
      changes.putIfAbsent(new LeaderChange(time, from, to, true), origin);
      if (change != null && change.from().equals(from) && change.to().equals(to)) {
        confirmTransfer(time);
      }
    }
  }

  private boolean selected(Instant time) {
    return nanos(time) >= fromNanos && nanos(time) <= toNanos;
  }

  private static long nanos(Instant time) {
    return Duration.between(Instant.EPOCH, time).toNanos();
  }

  private static Instant time(JsonNode record) {
    return Instant.parse(text(record, "time"));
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
                "watched " + member,
                member,
                "",
                member,
                time,
                0,
                null,
                true,
                true,
                ledOnce,
                List.of())));
    return summaries;
  }

  private void seen(String member) {
    if (!member.equals(Finding.CLUSTER)
        && (members.size() < MAX_MEMBERS || members.containsKey(member))) {
      members.merge(member, TimeRange.of(now, now), TimeRange::and);
    }
  }

  /** Returns a string field, or an empty string if there is none. */
  private static String text(JsonNode object, String key) {
    return Objects.requireNonNullElse(object.path(key).textValue(), "");
  }
}
