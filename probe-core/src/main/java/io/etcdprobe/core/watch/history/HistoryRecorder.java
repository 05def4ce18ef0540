package io.etcdprobe.core.watch.history;

import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.ProcessExit;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.UnwatchedMember;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import io.etcdprobe.core.timeline.Timeline;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.WalSyncs;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import io.etcdprobe.core.watch.sidecar.DiskSample;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the reports of a running watch and the views of its peers into a {@link History}, and keeps
 * a week of it in about 4 MB of memory. Thread-safe.
 */
public final class HistoryRecorder {

  /** Receives the records to save. Its methods must not block. */
  public interface Listener {

    /** Receives an interval that has ended. */
    void interval(HistoryInterval interval);

    /** Receives a record, which replaces an earlier one with the same ID. */
    void record(HistoryRecord record);

    /** Receives the step by which the wall clock has jumped. It is negative for a step back. */
    void clockJumped(Duration step);

    /** Saves nothing. */
    Listener NONE =
        new Listener() {
          @Override
          public void interval(HistoryInterval interval) {}

          @Override
          public void record(HistoryRecord record) {}

          @Override
          public void clockJumped(Duration step) {}
        };
  }

  /** The most records that are kept. The least severe are dropped first. */
  public static final int MAX_RECORDS = 200;

  /** This many of the latest records are always kept, because the alerts count repetitions. */
  private static final int LATEST_RECORDS = 20;

  /** A week of intervals, and some more for restarts, which split an interval. */
  private static final int MAX_INTERVALS = 2200;

  private static final int RECENT_LEADER_CHANGES = 20;

  /** A longer time between two reports is a gap. It is also the smallest step of the clock. */
  private static final Duration GAP = Duration.ofSeconds(30);

  private final Listener listener;
  private final PeerRecords peers;
  private final List<HistoryInterval> intervals = new ArrayList<>();
  private final Map<String, HistoryRecord> records = new HashMap<>();
  private final List<LeaderChange> leaderChanges = new ArrayList<>();
  private final List<LeaderChange> transfers = new ArrayList<>();
  private final Map<String, FsyncTally> members = new HashMap<>();
  private final PauseTally pauses = new PauseTally();

  /** The arrival time of the newest metrics that have been counted, by endpoint. */
  private final Map<String, Long> counted = new HashMap<>();

  private final WriteTimes.Counter writes = new WriteTimes.Counter();
  private final MemberChanges memberChanges = new MemberChanges();

  /** The members' metrics at the latest report, by ID. */
  private Map<String, MetricsReading> pages = Map.of();

  /** The latest gap, until it is proven to be a freeze of the node or it is too late for that. */
  private @Nullable NodeFreeze freeze;

  private Duration tested = Duration.ZERO;
  private @Nullable RecordBuffer open;

  /** When something was last wrong. */
  private Instant wrongAt = Instant.MIN;

  private FsyncTally probe = new FsyncTally();

  /** The start of the current interval, or null during a gap. */
  private @Nullable Instant from;

  private @Nullable WatchReport latest;
  private long latestNanos;
  private String clusterId = "";
  private String observer = MemberPeriod.POLLED;

  /** The members' names from a saved list, while no member has named its cluster. */
  private List<String> assumedNames = List.of();

  private String leader = "";
  private String leaderId = "";

  /** The IDs of the records from before the clock was last set back. */
  private Set<String> beforeStep = Set.of();

  public HistoryRecorder(Listener listener) {
    this.listener = listener;
    peers = new PeerRecords(listener::record);
  }

  /** Counts a test write, unless a pause of this process or the host inflated its latency. */
  public synchronized void add(DiskSample sample) {
    if (sample.origin() == StallOrigin.DISK) {
      probe.add(sample.fsyncNanos());
    }
  }

  /** Records a report, and the fdatasync calls in the readings that it was made from. */
  public synchronized void add(ClusterWindow window, WatchReport report) {
    WatchReport before = latest;
    if (before != null) {
      Duration elapsed = Duration.ofNanos(window.nowNanos() - latestNanos);
      Duration step = Duration.between(before.time(), report.time()).minus(elapsed);
      // The monotonic clock of a paused virtual machine may have stood still.
      if (before.time().plus(GAP).isBefore(report.time())) {
        freeze = new NodeFreeze(before.time(), report.time(), pages);
        memberChanges.forget();
      }
      if (step.abs().compareTo(GAP) > 0) {
        interrupt();
        beforeStep = step.isNegative() ? recordIds() : beforeStep;
        listener.clockJumped(step);
      } else if (elapsed.compareTo(GAP) > 0) {
        endInterval(before.time());
      } else if (from != null && PolledPeriods.testsWrites(window)) {
        tested = tested.plus(elapsed);
        writes.tested(elapsed);
      }
    }
    assumedNames = report.cluster().id().isEmpty() ? assumedNames : List.of();
    observer = window.localMember().map(MemberWindow::name).orElse(MemberPeriod.POLLED);
    addInterval(window, report);
    addLeader(window, report);
    addTransfers(window);
    addRecord(window, report);
    latest = report;
    pages = NodeFreeze.pages(window);
    latestNanos = window.nowNanos();
  }

  /**
   * Records what another member's sidecar has seen. A view of another cluster is ignored.
   *
   * @param memberId that member's ID in lowercase hexadecimal
   * @param view its view, with the member's name from our member list and with times on our clock
   */
  public synchronized void add(String memberId, PeerView view) {
    WatchReport last = latest;
    if (last != null && view.clusterId().equals(clusterId) && !view.member().equals(observer)) {
      Set<String> names =
          Stream.of(
                  assumedNames.stream(),
                  last.members().stream().map(MemberReport::name),
                  last.unwatched().stream()
                      .filter(UnwatchedMember::isMember)
                      .map(UnwatchedMember::name))
              .flatMap(each -> each)
              .collect(Collectors.toSet());
      peers.add(memberId, view, names);
    }
  }

  /** Takes the cluster and its members from a saved list, until a member names its cluster. */
  public synchronized void assume(Roster saved) {
    clusterId = saved.clusterId();
    assumedNames = saved.members().stream().map(MemberInfo::name).toList();
  }

  /** Notes that a member's sidecar no longer responds. What it has said is kept. */
  public synchronized void lost(String memberId) {
    peers.cut(memberId, List.of());
  }

  /**
   * Returns what this sidecar has seen itself, for its peers. It is null until the cluster and the
   * local member are known.
   *
   * @param after leaves out the records that had ended before this time
   */
  public synchronized @Nullable PeerView view(Instant after) {
    WatchReport last = latest;
    if (last == null || clusterId.isEmpty() || observer.isEmpty()) {
      return null;
    }
    List<HistoryRecord> own =
        Stream.concat(
                records.values().stream().filter(each -> !isOpen(each)),
                Stream.ofNullable(open).map(each -> each.record(false)))
            .filter(each -> !each.to().isBefore(after) || isOpen(each))
            .filter(each -> each.clusterId().isEmpty() || each.clusterId().equals(clusterId))
            .filter(each -> !beforeStep.contains(each.id()))
            .sorted(Comparator.comparing(HistoryRecord::to))
            .toList();
    boolean more = own.size() > PeerView.MAX_RECORDS;
    List<HistoryRecord> sent = own.stream().limit(PeerView.MAX_RECORDS).toList();
    return new PeerView(
        clusterId,
        observer,
        more ? sent.getLast().to().plusNanos(1) : last.time(),
        sent.stream().map(each -> each.ended() || isOpen(each) ? each : unfinished(each)).toList(),
        more);
  }

  private boolean isOpen(HistoryRecord record) {
    return open != null && open.isSavedAs(record);
  }

  /** Only our own intervals show when we watched again after an earlier process had stopped. */
  private HistoryRecord unfinished(HistoryRecord record) {
    History own = snapshot(Objects.requireNonNull(latest).time());
    return record.with(own.periods(record), false).cut();
  }

  private void addInterval(ClusterWindow window, WatchReport report) {
    Instant now = report.time();
    String id = report.cluster().id();
    // Without a response or a finding, the sidecar knows as little as if it did not run.
    boolean blind = report.respondingCount() == 0 && report.findings().isEmpty();
    if (latest != null
        && (blind || !(id.isEmpty() || clusterId.isEmpty() || id.equals(clusterId)))) {
      endInterval(latest.time());
    }
    if (blind) {
      return;
    }
    clusterId = id.isEmpty() ? clusterId : id;
    if (from == null) {
      from = now;
    } else if (!now.isBefore(endOfSlot(from))) {
      Instant boundary = endOfSlot(from);
      endInterval(boundary);
      from = boundary;
    }
    counted.keySet().retainAll(window.members().stream().map(MemberWindow::endpoint).toList());
    window.members().forEach(member -> count(member, window));
    pauses.add(window);
  }

  private static Instant endOfSlot(Instant time) {
    long seconds = HistoryInterval.LENGTH.toSeconds();
    return Instant.ofEpochSecond((Math.floorDiv(time.getEpochSecond(), seconds) + 1) * seconds);
  }

  private void count(MemberWindow member, ClusterWindow window) {
    long now = window.nowNanos();
    long since = counted.computeIfAbsent(member.endpoint(), _ -> now - GAP.toNanos());
    for (Lookback.Step step : Lookback.steps(member, EtcdMetric.WAL_FSYNC, now, now - since)) {
      double longest = WalSyncs.longestSeconds(member, now, step);
      members.computeIfAbsent(member.name(), _ -> new FsyncTally()).add(step.events(), longest);
      Instant end = window.instantAt(step.toNanos());
      if (open != null) {
        open.addFsync(member.name(), longest, end);
      }
      counted.put(member.endpoint(), step.toNanos());
    }
  }

  private void endInterval(Instant to) {
    HistoryInterval ended = current(to);
    from = null;
    members.clear();
    pauses.clear();
    tested = Duration.ZERO;
    probe = new FsyncTally();
    if (ended != null) {
      transfers.clear();
      intervals.add(ended);
      trim(to);
      listener.interval(ended);
    }
  }

  private @Nullable HistoryInterval current(Instant to) {
    if (from == null || !to.isAfter(from)) {
      return null;
    }
    Map<String, Fsyncs> totals = new HashMap<>();
    members.forEach((name, tally) ->
        Optional.ofNullable(tally.totals()).ifPresent(fsyncs -> totals.put(name, fsyncs)));
    HistoryInterval.Database largest =
        Optional.ofNullable(latest).stream()
            .flatMap(report -> report.members().stream())
            .filter(each -> each.dbBytes() > 0 && each.quotaBytes() > 0)
            .max(Comparator.comparingLong(MemberReport::dbBytes))
            .map(each -> new HistoryInterval.Database(each.dbBytes(), each.quotaBytes()))
            .orElse(null);
    return new HistoryInterval(
        from, to, clusterId, totals, probe.totals(), transfers, tested, largest, pauses.totals());
  }

  private void addLeader(ClusterWindow window, WatchReport report) {
    String now = report.cluster().leader();
    String id = window.leaderId();
    // A member goes by its ID or its address until the member list has been read.
    boolean renamed =
        id.equals(leaderId)
            && report.members().stream().noneMatch(each -> each.name().equals(leader));
    leaderId = now.isEmpty() ? leaderId : id;
    if (!now.isEmpty() && !leader.isEmpty() && !now.equals(leader) && !renamed) {
      leaderChanges.addLast(new LeaderChange(report.time(), leader, now, false));
      if (leaderChanges.size() > RECENT_LEADER_CHANGES) {
        leaderChanges.removeFirst();
      }
    }
    leader = now.isEmpty() ? leader : now;
  }

  /**
   * Marks the leader changes that have turned out to be requested. The proof can be minutes late,
   * because it needs the previous leader's metrics.
   */
  private void addTransfers(ClusterWindow window) {
    leaderChanges.replaceAll(change -> {
      if (change.planned() || !requested(change, window)) {
        return change;
      }
      transfers.add(new LeaderChange(change.time(), change.from(), change.to(), true));
      return transfers.getLast();
    });
    if (!transfers.isEmpty() && from != null && window.now().isAfter(from)) {
      // Saves them at once, because a follower's log shows a transfer like any election.
      endInterval(window.now());
      from = window.now();
    }
  }

  private static boolean requested(LeaderChange change, ClusterWindow window) {
    long seen = window.nanosAt(change.time());
    return window.leaderChangesNanos().stream()
        .filter(nanos -> Math.abs(seen - nanos) < GAP.toNanos())
        .min(Comparator.comparingLong(nanos -> Math.abs(seen - nanos)))
        .filter(window.leaderMovesNanos()::contains)
        .isPresent();
  }

  /** Keeps a record open while anything is wrong. A few slow requests alone do not begin one. */
  private void addRecord(ClusterWindow window, WatchReport report) {
    Instant now = report.time();
    List<MemberPeriod> periods = memberChanges.see(window);
    List<Finding> findings =
        new ArrayList<>(report.findings().stream().filter(HistoryRecorder::isRecorded).toList());
    addFreeze(window, findings, periods);
    // Without TLS, a member may shut down cleanly and not announce it.
    findings.stream()
        .filter(each -> ProcessExit.of(each).filter(exit -> !exit.failure()).isPresent())
        .filter(each -> each.since().plus(GAP).isAfter(now))
        .forEach(each -> periods.add(MemberPeriod.at(each.member(), State.STOPPED, each.since())));
    List<LeaderChange> changes =
        leaderChanges.stream().filter(each -> each.time().plus(Timeline.GAP).isAfter(now)).toList();
    boolean wrong = !findings.isEmpty() || !changes.isEmpty() || !periods.isEmpty();
    if (open == null && !wrong && !PolledPeriods.unusual(window)) {
      return;
    }
    periods.addAll(PolledPeriods.of(Facts.of(window)));
    if (wrong || periods.stream().anyMatch(each -> !each.is(State.SLOW, State.LED))) {
      wrongAt = now;
    }
    boolean quiet = wrongAt.plus(Timeline.GAP).isBefore(now);
    if (open != null && (quiet || open.isFull(findings, now))) {
      close(true);
    }
    if (quiet) {
      return;
    }
    RecordBuffer buffer = open == null ? new RecordBuffer(now) : open;
    open = buffer;
    Instant since = latest == null ? now : latest.time();
    List<MemberPeriod> seen =
        Stream.concat(
                PolledPeriods.withVoters(periods, window, since).stream(),
                PolledPeriods.commits(window).stream())
            .map(each -> each.polledBy(observer))
            .toList();
    buffer.add(observer, report, findings, seen, changes);
    if (buffer.due()) {
      save(buffer.record(false));
    }
  }

  /** Adds the latest gap once, if the node was frozen in it. */
  private void addFreeze(ClusterWindow window, List<Finding> findings, List<MemberPeriod> periods) {
    NodeFreeze gap = freeze;
    Finding frozen = gap == null ? null : gap.finding(window).orElse(null);
    if (gap != null && frozen != null) {
      // A record has one finding for each member and cause.
      findings.removeIf(
          each -> each.member().equals(frozen.member()) && each.cause() == frozen.cause());
      findings.add(frozen);
      periods.add(
          new MemberPeriod(
              frozen.member(), State.NOT_SERVING, gap.from(), gap.to(), MemberPeriod.POLLED));
    }
    freeze = gap == null || frozen != null || gap.expired(window.now()) ? null : gap;
  }

  private void close(boolean ended) {
    if (open != null) {
      HistoryRecord last = open.record(ended);
      writes.count(last, true);
      save(last);
    }
    open = null;
  }

  /** Returns whether a finding belongs in the history. A short stall may turn out to recur. */
  private static boolean isRecorded(Finding finding) {
    return finding.severity() != Severity.INFO
        || (finding.stallNanos() > 0 && finding.latestStall() != null);
  }

  private void save(HistoryRecord record) {
    if (records.put(record.id(), record) == null) {
      trim(record.to());
    }
    listener.record(record);
  }

  /**
   * Limits the memory. Records are dropped by their number and not by their age, so that a clock
   * that jumps ahead does not erase them.
   */
  private void trim(Instant now) {
    intervals.subList(0, Math.max(0, intervals.size() - MAX_INTERVALS)).clear();
    Instant yesterday = now.minus(Heatmap.DAY);
    intervals.replaceAll(
        each -> each.to().isBefore(yesterday) && each.hasCounts() ? each.withoutCounts() : each);
    if (intervals.size() == MAX_INTERVALS) {
      Instant oldest =
          Collections.min(List.of(intervals.getFirst().from(), now.minus(History.WEEK)));
      records.values().removeIf(record -> record.to().isBefore(oldest));
    }
    Comparator<HistoryRecord> byValue =
        Comparator.comparing((HistoryRecord each) -> each.to().isAfter(now.minus(History.WEEK)))
            .thenComparing(each -> each.to().isAfter(now.minus(HistoryInterval.LENGTH)))
            .thenComparing(Ranked.by(HistoryRecord::severity))
            .thenComparing(HistoryRecord::id);
    records.values().stream()
        .sorted(Comparator.comparing(HistoryRecord::id).reversed())
        .skip(LATEST_RECORDS)
        .sorted(byValue)
        .limit(Math.max(0, records.size() - MAX_RECORDS))
        .toList()
        .forEach(record -> records.remove(record.id()));
  }

  /** Saves what is open, because the watch stops. Whatever is added later follows a gap. */
  public synchronized void interrupt() {
    WatchReport last = latest;
    if (last != null) {
      endInterval(last.time());
    }
    close(false);
    wrongAt = Instant.MIN;
    leaderChanges.clear();
    leader = "";
    latest = null;
  }

  /** Adds what an earlier process recorded. */
  public synchronized void restore(History earlier) {
    Set<Instant> known = intervals.stream().map(HistoryInterval::from).collect(Collectors.toSet());
    intervals.addAll(
        0, earlier.intervals().stream().filter(each -> !known.contains(each.from())).toList());
    for (HistoryRecord record : earlier.records()) {
      if (record.ofPeer()) {
        peers.restore(record);
      } else {
        records.putIfAbsent(record.id(), record);
      }
    }
    trim(earlier.time());
  }

  /**
   * Notes that the node has booted since the previous sidecar ran.
   *
   * @param stopped when that sidecar was stopped; null if the node went down under it
   */
  public synchronized void booted(@Nullable Instant stopped) {
    memberChanges.booted(stopped);
  }

  /** Returns for how long this process has seen writes succeed and fail. */
  public synchronized WriteTimes writeTimes() {
    if (open != null) {
      writes.count(open.record(false), false);
    }
    return writes.times();
  }

  private Stream<HistoryRecord> allRecords() {
    return Stream.concat(records.values().stream(), peers.all().stream());
  }

  /** Returns the IDs of the records that are kept. */
  public synchronized Set<String> recordIds() {
    return allRecords().map(HistoryRecord::id).collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Returns the current cluster's part of the last week that ends after a time. It lacks the
   * records from before the clock was set back, which would seem to happen again.
   */
  public synchronized History snapshot(Instant now, Instant after) {
    boolean quiet = open == null && allRecords().noneMatch(each -> each.to().isAfter(after));
    if (quiet) {
      return History.empty(now);
    }
    History recent = snapshot(now, Duration.between(after, now));
    return new History(
        now,
        recent.intervals(),
        recent.records().stream().filter(each -> !beforeStep.contains(each.id())).toList());
  }

  /** Returns the current cluster's last week, including what has not been saved yet. */
  public synchronized History snapshot(Instant now) {
    return snapshot(now, History.WEEK);
  }

  /** Works like {@link #snapshot(Instant)}, for the part that reaches into a shorter period. */
  public synchronized History snapshot(Instant now, Duration period) {
    Instant start = now.minus(period);
    List<HistoryInterval> all = new ArrayList<>(intervals);
    all.removeIf(each -> !each.to().isAfter(start));
    Optional.ofNullable(latest == null ? null : current(latest.time())).ifPresent(all::add);
    Map<String, HistoryRecord> known = new HashMap<>();
    allRecords().forEach(each -> known.put(each.id(), each));
    Optional.ofNullable(open)
        .map(each -> each.record(false))
        .ifPresent(each -> known.put(each.id(), each));
    return new History(now, all, List.copyOf(known.values())).of(clusterId).last(period);
  }
}
