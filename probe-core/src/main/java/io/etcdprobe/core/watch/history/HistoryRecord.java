package io.etcdprobe.core.watch.history;

import io.etcdprobe.core.common.json.MaybeUnknown;
import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a sidecar saw in a time in which something was wrong. It is not an incident, because long
 * trouble fills several records, and one record can hold unrelated trouble.
 *
 * @param id the time at which it was begun, such as 20261229T031502Z. It is part of the names of
 *     its files. In the copy of a peer's record, a hyphen and that member's ID follow
 * @param clusterId the cluster ID in lowercase hexadecimal
 * @param observer the name of the sidecar's member; empty if it is unknown
 * @param to when it was last updated, in UTC
 * @param ended whether it is complete. If not, it goes on, or the sidecar stopped first
 * @param names the names of the members, by ID
 * @param periods the states of the members, oldest first
 * @param findings the findings
 * @param leaderChanges the leader changes, oldest first
 * @param open the findings that were open when it was last updated; null if that was not recorded
 */
public record HistoryRecord(
    String id,
    @MaybeUnknown String clusterId,
    @MaybeUnknown String observer,
    Instant to,
    boolean ended,
    Map<String, String> names,
    List<MemberPeriod> periods,
    List<RecordedFinding> findings,
    List<LeaderChange> leaderChanges,
    @Nullable List<Open> open) {

  /**
   * A finding that has not ended.
   *
   * @param member the member's name, or {@code cluster}
   * @param cause the finding's cause
   * @param severity its latest severity, which can be milder than its worst
   */
  public record Open(String member, Cause cause, Severity severity) {}

  /** Matches an ID. */
  public static final Pattern ID = Pattern.compile("[0-9]{8}T[0-9]{6}Z(?:-[0-9a-f]{1,16})?");

  /** Times up to the year 2200 fit into a long as nanoseconds. */
  private static final long MAX_SECONDS = 7_258_118_400L;

  /** A finding stays open for up to this long after its stall. */
  private static final Duration AFTER_STALL = Duration.ofSeconds(30);

  /**
   * Copies the collections.
   *
   * @throws IllegalArgumentException if the ID or a time is invalid
   */
  public HistoryRecord {
    names = Map.copyOf(names);
    periods = List.copyOf(periods);
    findings = List.copyOf(findings);
    leaderChanges = List.copyOf(leaderChanges);
    if (!ID.matcher(id).matches()) {
      throw new IllegalArgumentException("a record needs an ID");
    }
    if (Stream.of(
            Stream.of(to),
            periods.stream().flatMap(each -> Stream.of(each.from(), each.to())),
            findings.stream().flatMap(each -> Stream.of(each.from(), each.to())),
            leaderChanges.stream().map(LeaderChange::time))
        .flatMap(each -> each)
        .anyMatch(time -> !isPossible(time))) {
      throw new IllegalArgumentException("a record has an impossible time");
    }
    if (findings.stream().anyMatch(each -> each.to().isBefore(each.from()))) {
      throw new IllegalArgumentException("a finding ends before it begins");
    }
  }

  static boolean isPossible(Instant time) {
    return Math.abs(time.getEpochSecond()) <= MAX_SECONDS;
  }

  /** Returns a copy with other periods. */
  HistoryRecord with(List<MemberPeriod> all, boolean complete) {
    return new HistoryRecord(
        id, clusterId, observer, to, complete, names, all, findings, leaderChanges, open);
  }

  /** Returns a copy whose findings have the culprits that were named for them on another node. */
  HistoryRecord withCulpritsOf(List<RecordedFinding> named) {
    List<RecordedFinding> all = findings.stream().map(each -> each.withCulpritOf(named)).toList();
    return new HistoryRecord(
        id, clusterId, observer, to, ended, names, periods, all, leaderChanges, open);
  }

  /** Returns whether it is the copy of another sidecar's record. */
  public boolean ofPeer() {
    return ofPeer(id);
  }

  /** Returns whether an ID is that of the copy of another sidecar's record. */
  public static boolean ofPeer(String id) {
    return id.contains("-");
  }

  /** Returns what a record has in common with its copies on other nodes. */
  String origin() {
    return id.replaceFirst("-.*", "") + " " + observer;
  }

  /** Returns a copy without open findings, because its sidecar no longer says that they go on. */
  HistoryRecord cut() {
    return withOpen(_ -> false);
  }

  /** Returns a copy in which only some of the findings stay open. */
  HistoryRecord withOpen(Predicate<Open> stays) {
    List<Open> kept = open == null ? List.of() : open.stream().filter(stays).toList();
    return new HistoryRecord(
        id, clusterId, observer, to, ended, names, periods, findings, leaderChanges, kept);
  }

  /** Returns when its trouble began. */
  public Instant from() {
    return Stream.of(
            periods.stream().filter(each -> !each.is(State.LED)).map(MemberPeriod::from),
            findings.stream().map(RecordedFinding::from),
            leaderChanges.stream().map(LeaderChange::time))
        .flatMap(each -> each)
        .reduce(to, BinaryOperator.minBy(Instant::compareTo));
  }

  /** Returns how much it is worth keeping. An election or a stall counts even without a finding. */
  public Severity severity() {
    boolean harm =
        leaderChanges.stream().anyMatch(each -> !each.planned())
            || periods.stream().anyMatch(each -> each.is(State.STALLED, State.DOWN));
    return findings.stream()
        .map(each -> each.finding().severity())
        .reduce(harm ? Severity.WARNING : Severity.INFO, BinaryOperator.maxBy(Ranked.order()));
  }

  /** Returns one of its findings with its latest severity, if it was open at the last update. */
  public Optional<Finding> stillOpen(RecordedFinding recorded) {
    Finding finding = recorded.finding();
    if (ended || open == null) {
      Duration linger = finding.latestStall() == null ? Duration.ZERO : AFTER_STALL;
      return Optional.of(finding).filter(_ -> !ended && !recorded.to().plus(linger).isBefore(to));
    }
    return open.stream()
        .filter(each -> each.member().equals(finding.member()) && each.cause() == finding.cause())
        .findFirst()
        .map(each -> finding.withSeverity(each.severity()));
  }
}
