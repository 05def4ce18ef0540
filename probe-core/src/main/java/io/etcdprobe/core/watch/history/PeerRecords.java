package io.etcdprobe.core.watch.history;

import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.ProcessExit;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import io.etcdprobe.core.timeline.Restart;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The records of the other sidecars (decision 0096). A peer may add harm and explain its own node,
 * so everything else is left out of its records. Not thread-safe.
 */
final class PeerRecords {

  /** The most records of all peers together. Each peer has an equal share. */
  static final int MAX_RECORDS = HistoryRecorder.MAX_RECORDS;

  /** This many of a peer's latest records are kept, however mild they are. */
  private static final int LATEST = 10;

  /** How often a record is saved while only its times change. */
  private static final Duration SAVE = Duration.ofSeconds(30);

  /** How far the times in a record may be after its last update. */
  private static final Duration AHEAD = Duration.ofSeconds(10);

  /** The most code points in a finding's text or in a path. */
  private static final int MAX_TEXT = 1000;

  /** Matches a limit such as "10 writes/s" or "2 (the default is 100)", or none. */
  private static final Pattern LIMIT =
      Pattern.compile("(?:[\\d.]{1,20}(?: [A-Za-z/]{1,8}| \\(the default is \\d{1,5}\\))?)?");

  private final Consumer<HistoryRecord> saver;
  private final Map<String, HistoryRecord> records = new HashMap<>();

  /** The saved copies of the records that go on. */
  private final Map<String, HistoryRecord> saved = new HashMap<>();

  PeerRecords(Consumer<HistoryRecord> saver) {
    this.saver = saver;
  }

  Collection<HistoryRecord> all() {
    return records.values();
  }

  /**
   * Adds a view.
   *
   * @param members the names of the cluster's members
   */
  void add(String memberId, PeerView view, Set<String> members) {
    List<HistoryRecord> told =
        view.records().stream()
            .limit(PeerView.MAX_RECORDS)
            .filter(each -> !each.ofPeer() && !each.to().isAfter(view.time()))
            .map(each -> credible(each, memberId, view, members))
            .toList();
    // A record that goes on is in every view, so one that is missing was cut short by a restart.
    if (!view.more()) {
      cut(memberId, told.stream().map(HistoryRecord::id).toList());
    }
    told.forEach(this::put);
    trim(memberId, MAX_RECORDS / Math.max(1, members.size() - 1));
  }

  /** Adds a record that an earlier process saved. Only a new view can show that it goes on. */
  void restore(HistoryRecord record) {
    records.putIfAbsent(record.id(), record.cut());
  }

  /** Marks a peer's records as no longer going on, apart from the given ones. */
  void cut(String memberId, List<String> except) {
    of(memberId)
        .filter(each -> !except.contains(each.id()) && !each.equals(each.cut()))
        .toList()
        .forEach(each -> put(each.cut()));
  }

  private Stream<HistoryRecord> of(String memberId) {
    return records.values().stream().filter(each -> each.id().endsWith("-" + memberId));
  }

  private void put(HistoryRecord record) {
    HistoryRecord known = records.put(record.id(), record);
    HistoryRecord last = saved.get(record.id());
    if (!record.equals(known)
        && (last == null
            || !conclusions(record).equals(conclusions(last))
            || !last.to().plus(SAVE).isAfter(record.to()))) {
      saved.put(record.id(), record);
      saver.accept(record);
    }
    if (record.equals(record.cut())) {
      saved.remove(record.id());
    }
  }

  private static List<?> conclusions(HistoryRecord record) {
    return List.of(
        record.ended(),
        open(record),
        record.leaderChanges(),
        record.findings().stream()
            .map(each ->
                List.of(
                    each.finding().cause(),
                    each.from(),
                    each.measured(),
                    each.finding().contributors().size()))
            .toList());
  }

  /** Drops a peer's mildest records, and then the oldest of all, such as a removed member's. */
  private void trim(String memberId, int share) {
    Comparator<HistoryRecord> newestFirst = Comparator.comparing(HistoryRecord::id).reversed();
    of(memberId)
        .sorted(newestFirst)
        .skip(LATEST)
        .sorted(Ranked.by(HistoryRecord::severity).reversed().thenComparing(newestFirst))
        .skip(Math.max(0, share - LATEST))
        .toList()
        .forEach(each -> records.remove(each.id()));
    records.values().stream()
        .sorted(newestFirst)
        .skip(MAX_RECORDS)
        .toList()
        .forEach(each -> records.remove(each.id()));
    saved.keySet().retainAll(records.keySet());
  }

  private static HistoryRecord credible(
      HistoryRecord record, String memberId, PeerView view, Set<String> members) {
    String peer = view.member();
    Instant last = record.to().plus(AHEAD);
    boolean alone = record.findings().stream().anyMatch(each -> isAlone(each.finding(), peer));
    return new HistoryRecord(
        record.id() + "-" + memberId,
        view.clusterId(),
        peer,
        record.to(),
        record.ended(),
        // The names give the cluster's size, which has at least the peer's member and ours.
        record.names().size() > 1 && members.containsAll(record.names().values())
            ? record.names()
            : Map.of(),
        record.periods().stream()
            .filter(each -> members.contains(each.member()) && !excusesOther(each, peer))
            // A sidecar that rebooted with its node has a period up to its next start.
            .filter(each -> each.to().isBefore(last.plus(Restart.LONGEST)))
            .limit(RecordBuffer.MOST_PERIODS)
            .map(each -> each.polledBy(peer))
            .toList(),
        record.findings().stream()
            .filter(each -> each.to().isBefore(last) && hasPossibleTimes(each.finding()))
            .filter(each -> each.finding().member().equals(peer) || isHarmToOthers(each, members))
            .limit(RecordBuffer.MOST_FINDINGS)
            .map(each -> withoutClaims(each, peer))
            .map(each -> isAlone(each.finding(), peer) ? asWarning(each) : each)
            .toList(),
        record.leaderChanges().stream()
            .filter(each -> members.contains(each.from()) && members.contains(each.to()))
            .filter(each -> each.time().isBefore(last))
            .limit(RecordBuffer.MAX_LEADER_CHANGES)
            .toList(),
        open(record).stream()
            .limit(RecordBuffer.MOST_FINDINGS)
            .map(each ->
                alone && each.member().equals(peer) && each.cause() == Cause.MEMBER_DOWN
                    ? new HistoryRecord.Open(peer, Cause.MEMBER_DOWN, Severity.WARNING)
                    : each)
            .toList());
  }

  /**
   * Returns whether a peer says that its member is down, and sees no other that serves. It does so
   * if it started while its member was down. We measure the quorum ourselves.
   */
  private static boolean isAlone(Finding finding, String peer) {
    return finding.member().equals(peer)
        && finding.cause() == Cause.MEMBER_DOWN
        && finding.severity() == Severity.CRITICAL
        && Measure.MEMBERS_RESPONDING.isIn(finding.evidence())
        && Measure.MEMBERS_RESPONDING.of(finding.evidence()) == 0;
  }

  private static RecordedFinding asWarning(RecordedFinding recorded) {
    Finding told = recorded.finding();
    return new RecordedFinding(
        new Finding(
            told.member(),
            told.cause(),
            Severity.WARNING,
            told.since(),
            "its own node gets no response from it",
            List.of(),
            List.of()),
        recorded.from(),
        recorded.to());
  }

  private static List<HistoryRecord.Open> open(HistoryRecord record) {
    return Objects.requireNonNullElse(record.open(), List.of());
  }

  /** Returns whether the times in a finding are safe to compute with. */
  private static boolean hasPossibleTimes(Finding finding) {
    return Stream.concat(
            Stream.of(finding.since()),
            Stream.ofNullable(finding.latestStall())
                .flatMap(stall -> Stream.of(stall.from(), stall.to())))
        .allMatch(HistoryRecord::isPossible);
  }

  /** Only m1's own node can say that m1 was shut down cleanly or rebooted. */
  private static boolean excusesOther(MemberPeriod period, String peer) {
    return !period.member().equals(peer) && period.is(State.STOPPED, State.BOOTED, State.REPLACED);
  }

  /** Each sidecar reads the state of the others itself. A blocked client port is the peer's own. */
  private static boolean isHarmToOthers(RecordedFinding recorded, Set<String> members) {
    Finding finding = recorded.finding();
    return (members.contains(finding.member()) || finding.member().equals(Finding.CLUSTER))
        && finding.cause() != Cause.NOT_REACHABLE
        && finding.cause().isEvent()
        && (recorded.disrupted() || recorded.absent() || finding.cause() == Cause.DEFRAGMENTATION);
  }

  /**
   * Removes the steps, and what only another member's own node could have measured. Texts lose
   * their backticks, which mark a command.
   */
  private static RecordedFinding withoutClaims(RecordedFinding recorded, String peer) {
    boolean own = recorded.finding().member().equals(peer);
    Finding told = own ? recorded.finding() : ProcessExit.removeFrom(recorded.finding());
    return new RecordedFinding(
        new Finding(
            told.member(),
            told.cause(),
            told.severity(),
            told.since(),
            OneLine.cut(told.text(), MAX_TEXT),
            told.impact(),
            told.evidence().stream()
                .map(each ->
                    new Evidence(
                        OneLine.brief(each.key()), each.value(), OneLine.brief(each.source())))
                .toList(),
            List.of(),
            told.latestStall(),
            own ? plain(told.reason()) : null,
            own ? told.culprit() : null),
        recorded.from(),
        recorded.to());
  }

  /** Keeps a reason's detail only if its limit is a number, because steps quote the limit. */
  private static @Nullable StallReason plain(@Nullable StallReason reason) {
    WaitDetail told = reason == null ? null : reason.detail();
    if (reason == null || told == null) {
      return reason;
    }
    WaitDetail detail =
        new WaitDetail(
            OneLine.cut(told.place(), MAX_TEXT),
            told.limit(),
            OneLine.brief(told.reset()),
            told.backlog(),
            told.owner(),
            told.layer(),
            false);
    return new StallReason(
        reason.kind(),
        LIMIT.matcher(told.limit()).matches() ? detail : null,
        reason.sampledNanos(),
        reason.waitedNanos());
  }
}
