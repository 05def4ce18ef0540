package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.availability.MemberAvailability.Impairment;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Defragmentation;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.judge.Delays.Delay;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the members' long delays, so that a quiet moment between two of them does not allow a
 * stop (decision 0074). Not thread-safe.
 */
public final class Probation {

  /**
   * Twice the longest period at which trouble should never get a yes, because polls can miss it.
   */
  private static final long LEAST_NANOS = 60 * Lookback.SECOND;

  /** Delays that are further apart than this are unrelated. It is also the longest probation. */
  private static final long MEMORY_NANOS = 600 * Lookback.SECOND;

  /** As in check, trouble is over after this many times its longest gap. */
  private static final int GAPS = 3;

  /**
   * A member's latest delay, and the longest gap between it and those before it.
   *
   * @param before the series as it was before the last gap; null if there was none
   */
  private record Series(Delay latest, long gapNanos, @Nullable Series before) {
    Series and(Series next) {
      long gap = next.latest.fromNanos() - latest.toNanos();
      if (next.latest.toNanos() - latest.toNanos() <= 0) {
        return this;
      }
      Series earlier = gap > Thresholds.LASTING_NANOS ? new Series(latest, gapNanos, null) : before;
      return gap > MEMORY_NANOS ? next : new Series(next.latest, Math.max(gapNanos, gap), earlier);
    }

    long quietNanos() {
      return Math.clamp(GAPS * gapNanos, LEAST_NANOS, MEMORY_NANOS);
    }

    boolean lasts(long now) {
      return now - latest.toNanos() < quietNanos();
    }

    String quiet() {
      return LatencyText.span(Duration.ofNanos(quietNanos()));
    }
  }

  private final Map<String, Series> byId = new HashMap<>();

  /** The slow requests through each member that neither its own delay nor the leader's explains. */
  private final Map<String, Series> unexplained = new TreeMap<>();

  /** When the requests through each member last had a known reason to be slow. */
  private final Map<String, Long> explainedAt = new HashMap<>();

  private @Nullable Long firstAt;
  private long ledAt;

  /**
   * Adds an episode from before the watch. Add them oldest first.
   *
   * @param text what the member did, such as "stalled"
   */
  public void recall(String id, long fromNanos, long toNanos, String text) {
    add(id, new Delay(fromNanos, toNanos, text));
  }

  /**
   * Returns for how long the cluster has been seen with a leader, without a gap that could hide a
   * pause.
   */
  Duration watched(Facts facts) {
    ClusterWindow cluster = facts.window();
    if (cluster.nowNanos() - ledAt > Thresholds.WINDOW_NANOS) {
      firstAt = null;
    }
    if (cluster.leader().isPresent()) {
      ledAt = cluster.nowNanos();
      firstAt = Objects.requireNonNullElse(firstAt, ledAt);
    }
    Long blind = new Delays(facts).blindUntil().orElse(null);
    if (firstAt != null && blind != null && blind - firstAt > 0) {
      firstAt = blind;
    }
    return Duration.ofNanos(firstAt == null ? 0 : cluster.nowNanos() - firstAt);
  }

  private void add(String id, Delay delay) {
    byId.merge(id, new Series(delay, 0, null), Series::and);
  }

  /**
   * Records a member's new delays, and returns why it is on probation, or null if it is not.
   *
   * @param member its readings; null if it is not watched
   * @param started when its process started; null if unknown
   */
  @Nullable Impairment see(
      String id, @Nullable MemberWindow member, @Nullable Instant started, Facts facts) {
    long now = facts.window().nowNanos();
    Delays delays = new Delays(facts);
    List<Delay> seen =
        Stream.concat(delays.lag(id).stream(), member == null ? Stream.empty() : delays.of(member))
            .sorted(Comparator.comparingLong(each -> each.toNanos() - now))
            .toList();
    Long start = started == null ? null : facts.window().nanosAt(started);
    if (start != null) {
      // A member lags while it is down. That ends with its restart, but its earlier stalls may not.
      byId.computeIfPresent(
          id,
          (_, known) ->
              Math.abs(known.latest.toNanos() - start) < Thresholds.FRESH_NANOS
                  ? known.before
                  : known);
    }
    for (Delay delay : seen) {
      explain(id, delay.toNanos());
      if (member != null && mayHaveLed(member, delay, facts.window())) {
        explainAll(facts.window(), delay.toNanos());
      }
      boolean starting = start != null && delay.toNanos() - start < Thresholds.FRESH_NANOS;
      if (!starting
          && (member == null || !defragmented(delay, facts.of(member).defragmentations()))) {
        add(id, delay);
      }
    }
    byId.values().removeIf(each -> now - each.latest.toNanos() > MEMORY_NANOS);
    Series series = byId.get(id);
    return series == null || !series.lasts(now)
        ? null
        : new Impairment(
            series.latest.text() + ", and must stay healthy for " + series.quiet(), true);
  }

  private static boolean defragmented(Delay delay, List<Defragmentation> all) {
    return all.stream()
        .anyMatch(each ->
            delay.toNanos() - each.fromNanos() >= 0
                && (each.underWay() || each.toNanos() - delay.fromNanos() >= 0));
  }

  private static boolean mayHaveLed(MemberWindow member, Delay delay, ClusterWindow cluster) {
    return cluster.leads(member)
        || cluster.leaderChangesNanos().stream()
            .filter(change -> Math.abs(change - delay.toNanos()) <= Thresholds.FRESH_NANOS)
            .anyMatch(change ->
                member.ledBetween(
                    delay.fromNanos() - Thresholds.FRESH_NANOS, change + Thresholds.FRESH_NANOS));
  }

  private void explainAll(ClusterWindow cluster, long nanos) {
    cluster.members().forEach(member -> explain(member.id(), nanos));
  }

  private void explain(String id, long nanos) {
    explainedAt.merge(id, nanos, (known, next) -> next - known > 0 ? next : known);
    unexplained.computeIfPresent(
        id,
        (_, known) ->
            Math.abs(known.latest.toNanos() - nanos) <= Thresholds.FRESH_NANOS ? null : known);
  }

  /**
   * Returns why any voter may have delays, or null if there is no such doubt. Call {@link #see} for
   * each member first.
   *
   * @param leaderSlow whether the leader has a known problem, which delays all requests
   */
  @Nullable String doubt(Facts facts, boolean leaderSlow) {
    long now = facts.window().nowNanos();
    // A leader that steps down while all members run may have a bad link, so that explains nothing.
    boolean missing =
        facts.window().members().stream()
            .anyMatch(each -> each.raft().isEmpty() || !each.raft().getLast().ok());
    if (leaderSlow || (missing && facts.window().leader().isEmpty())) {
      explainAll(facts.window(), now);
    }
    Delays delays = new Delays(facts);
    for (MemberWindow member : facts.window().members()) {
      Long explained = explainedAt.get(member.id());
      delays
          .through(member)
          .filter(
              delay -> explained == null || delay.fromNanos() - explained > Thresholds.FRESH_NANOS)
          .forEach(
              delay -> unexplained.merge(member.id(), new Series(delay, 0, null), Series::and));
    }
    for (Series series : unexplained.values()) {
      if (series.lasts(now)) {
        return "%s for an unknown reason, so the cluster must stay healthy for %s"
            .formatted(series.latest.text(), series.quiet());
      }
    }
    return delays.hidden()
        ? "etcd-probe is short of CPU, so it could miss a member's pauses"
        : null;
  }
}
