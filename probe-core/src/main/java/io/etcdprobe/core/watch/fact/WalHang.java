package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.member.Buckets;
import io.etcdprobe.core.watch.member.EtcdMetric;
import io.etcdprobe.core.watch.member.MetricsReading;
import io.etcdprobe.core.watch.member.RaftReading;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Detects a hanging write to a member's WAL over the network. An fdatasync is counted when it ends,
 * so the histogram does not contain a hanging one.
 *
 * <p>etcd's raft loop writes and syncs the WAL before it advances its raft machine
 * (server/etcdserver/raft.go, start; node.Advance). So while a write hangs, the machine receives
 * others' commits, but {@code applied} of {@code raft.status} does not grow. This is also so on a
 * leader that was deposed meanwhile. On a leader that cannot be deposed, accepted proposals remain
 * unsynced.
 *
 * <p>A member without writes has nothing that waits, and a paused process does not answer. Neither
 * counts as a hanging disk. The loop also waits for its own applies while it loads a snapshot,
 * changes its members or defragments. Then nothing is reported.
 */
public final class WalHang {

  /**
   * A shorter one has mostly ended before it is seen, and its length is then known. It is the time
   * between two requests, one a second, less the time of an answer.
   */
  private static final long LEAST_NANOS = 9 * Lookback.SECOND / 10;

  private WalHang() {}

  /**
   * The shortest time for which a write has hung, nanoseconds; 0 if none is known to hang. That
   * takes two readings of the metrics that show no other fdatasync, the later one from while it
   * hangs.
   */
  public static long nanos(MemberFacts facts, ClusterWindow cluster) {
    MemberWindow member = facts.member();
    long now = cluster.nowNanos();
    MetricsReading last = Lookback.fresh(member.metrics(), now);
    if (last == null || facts.loadingSnapshot()) {
      return 0;
    }
    long since = firstOfStandstill(member.metrics(), last);
    long requested = member.metrics().getLast().startNanos();
    long waiting = Math.max(entriesWait(member, now), proposalsWait(member.metrics(), since));
    long hanging = Math.min(waiting, requested - since);
    boolean meanwhile = requested - (now - waiting) > 0;
    return meanwhile
            && hanging >= LEAST_NANOS
            && !Defragmentation.overlaps(facts.defragmentations(), now - hanging, now)
        ? hanging
        : 0;
  }

  /**
   * When the first of the latest readings was answered between which no fdatasync ended and nothing
   * was applied.
   */
  private static long firstOfStandstill(
      List<ReadResult<MetricsReading>> readings, MetricsReading last) {
    long since = readings.getLast().endNanos();
    for (ReadResult<MetricsReading> outcome : readings.reversed()) {
      MetricsReading reading = outcome.answer();
      if (reading == null || !standsStill(reading, last)) {
        break;
      }
      since = outcome.endNanos();
    }
    return since;
  }

  private static boolean standsStill(MetricsReading then, MetricsReading now) {
    Buckets before = then.histogram(EtcdMetric.WAL_FSYNC);
    Buckets after = now.histogram(EtcdMetric.WAL_FSYNC);
    return before != null
        && after != null
        && before.count() == after.count()
        && then.value(EtcdMetric.PROPOSALS_APPLIED) == now.value(EtcdMetric.PROPOSALS_APPLIED)
        && now.sameProcess(then);
  }

  /** How long committed entries have waited for the loop, by answers that came at once. */
  private static long entriesWait(MemberWindow member, long now) {
    RaftReading last = member.live() ? Lookback.fresh(member.raft(), now) : null;
    if (last == null) {
      return 0;
    }
    long until = member.raft().getLast().startNanos();
    long since = until;
    List<ReadResult<RaftReading>> waiting = new ArrayList<>();
    for (ReadResult<RaftReading> outcome : member.raft().reversed()) {
      if (!waits(outcome.answer(), last.applied())) {
        break;
      }
      since = outcome.endNanos();
      waiting.add(outcome);
    }
    return until - since >= Thresholds.NEGLIGIBLE_FACTOR * Lookback.median(waiting)
        ? until - since
        : 0;
  }

  private static boolean waits(@Nullable RaftReading raft, long applied) {
    return raft != null && raft.applied() == applied && raft.commit() > applied;
  }

  /**
   * How long a leader has had proposals that it has not synced. A proposal is pending once raft has
   * taken it into its log, and a leader has to sync each of them.
   *
   * @param since when the first reading was answered after which no fdatasync ended
   */
  private static long proposalsWait(List<ReadResult<MetricsReading>> readings, long since) {
    double before = Double.NaN;
    for (ReadResult<MetricsReading> outcome : readings) {
      MetricsReading reading = outcome.answer();
      if (reading == null || outcome.endNanos() - since < 0) {
        continue;
      }
      if (reading.value(EtcdMetric.IS_LEADER) != 1) {
        return 0;
      }
      double pending = reading.value(EtcdMetric.PROPOSALS_PENDING);
      if (pending > before) {
        return readings.getLast().startNanos() - outcome.endNanos();
      }
      before = pending;
    }
    return 0;
  }
}
