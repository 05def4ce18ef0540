package io.etcdprobe.core.watch.rule.network;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.PathState;
import io.etcdprobe.core.watch.fact.PeerReachability;
import io.etcdprobe.core.watch.fact.TimingText;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A slow link, according to the round-trip times that members measure to each other. etcd records a
 * smoothed value (a moving average) only twice in 30s (rafthttp/probing_status.go). So this finds
 * only links that are slow for minutes. etcd's own alert (etcdMemberCommunicationSlow) fires at
 * 150ms over five minutes.
 *
 * <p>etcd measures a round trip every 4s. Each measurement has a weight of 1/8 in the smoothed
 * value. So the value stays high for a minute after a link has recovered. A high value therefore
 * counts only if it was also high 30s earlier. It does not count if a read over that link has been
 * fast since then. Both members must be running, because etcd keeps recording the last value for a
 * peer that is down.
 *
 * <p>Half of the measurements open a new connection, which takes extra time. So the value
 * approaches 1.5 times the real round-trip time, or 2 times with TLS
 * (docs/decisions/0025-kernel-statistics-for-peer-connections.md). A value below two heartbeat
 * intervals therefore has only INFO severity. If the kernel's TCP statistics are available, they
 * are used instead ({@link PathState}).
 */
record ReportedLink(MemberWindow from, MemberWindow to, double seconds, ClusterWindow cluster)
    implements Link {

  /**
   * How far back to look for round-trip times. etcd records these values every 30s, so this period
   * covers three recordings.
   */
  private static final long TRIPS_NANOS = 90 * Lookback.SECOND + Lookback.POLL_NANOS;

  /**
   * etcd's reported round-trip time can be this many times the real round-trip time, because it
   * includes TLS handshakes.
   */
  private static final double HANDSHAKES = 2;

  /**
   * Two round-trip measurements are compared only if they are at least this far apart. The time is
   * slightly less than 30s, because etcd records each kind of round trip once every 30s.
   */
  private static final long APART_NANOS = 25 * Lookback.SECOND;

  /**
   * etcd's smoothed round-trip time counts as falling if it drops below this fraction of its
   * earlier value. After a link recovers, etcd measures four round trips in 15s. These four
   * measurements reduce the value by a third or more.
   */
  private static final double FALLING = 0.8;

  /**
   * How long etcd's smoothed round-trip time needs to fall after a link has recovered. In this
   * time, etcd takes 15 new measurements. They reduce the old, high value to one eighth.
   */
  private static final long FALLEN_NANOS = 60 * Lookback.SECOND;

  /**
   * The last value can be 30s old, and left from a fault that has just ended. So a link is reported
   * only after etcd has recorded another value, and we have read it.
   */
  private static final long CONFIRMED_NANOS = 30 * Lookback.SECOND + Lookback.POLL_NANOS;

  /** Returns the slow links, the slowest first. A low average may be old, so it proves nothing. */
  static List<ReportedLink> all(Facts facts) {
    ClusterWindow cluster = facts.window();
    List<ReportedLink> links = new ArrayList<>();
    for (MemberWindow member : cluster.members()) {
      double limit = cluster.timing(member).heartbeatNanos() / 1e9;
      for (MemberWindow other : cluster.members()) {
        Buckets trips = trips(member, other.id(), cluster.nowNanos());
        if (trips != null
            && trips.count() > 1
            && trips.mean() >= limit
            && staySlow(member, other.id(), limit, cluster)
            && ofTheLink(member, other, cluster)) {
          links.add(new ReportedLink(member, other, trips.mean(), cluster));
        }
      }
    }
    links.sort(Comparator.comparingDouble(each -> -each.seconds));
    return links;
  }

  private static boolean ofTheLink(MemberWindow one, MemberWindow other, ClusterWindow cluster) {
    return cluster.leader().isPresent()
        && connected(one, other, cluster)
        && !recovered(one, other, cluster)
        && !paused(one, cluster)
        && !paused(other, cluster);
  }

  @Override
  public List<String> ends() {
    return List.of(from.name(), to.name());
  }

  @Override
  public boolean faulty() {
    return true;
  }

  @Override
  public boolean healthy() {
    return false;
  }

  @Override
  public Match compare(Link faulty) {
    return faulty instanceof KernelLink measured && measured.is(PathState.Fault.CUT)
        ? Match.UNKNOWN
        : Match.SAME;
  }

  @Override
  public Suspicion describe(Blame blame) {
    boolean surely = seconds >= HANDSHAKES * cluster.timing(from).heartbeatNanos() / 1e9;
    return Suspicion.of(
            blame.member(), Cause.NETWORK_SLOW, surely ? Severity.WARNING : Severity.INFO)
        .text(
            "etcd reports a round trip of %s from %s to %s including handshakes, at least one heartbeat interval%s"
                .formatted(
                    ValueText.seconds(seconds),
                    from.name(),
                    to.name(),
                    TimingText.assumed(from, cluster)))
        .evidence(Measure.PEER_ROUND_TRIP_SECONDS, seconds, EtcdMetric.PEER_RTT)
        .evidence(
            blame.same().size() == 1
                ? List.of(new Evidence(Measure.ONE_LINK, 1, EtcdMetric.PEER_RTT))
                : List.of())
        .advice(
            Step.check("Measure the real round trip", to.name()),
            Step.of(
                "If the link cannot be faster, raise --heartbeat-interval and --election-timeout on"
                    + " all members."))
        .after(CONFIRMED_NANOS);
  }

  /** Returns whether both members are running and the first has a connection to the second. */
  private static boolean connected(MemberWindow from, MemberWindow to, ClusterWindow cluster) {
    MetricsReading page = Lookback.last(from.metrics());
    return (page == null || page.byLabel(EtcdMetric.ACTIVE_PEERS).getOrDefault(to.id(), 1.0) > 0)
        && runs(from, cluster)
        && runs(to, cluster);
  }

  private static boolean runs(MemberWindow member, ClusterWindow cluster) {
    return Lookback.failing(member.raft(), cluster.nowNanos()) < Lookback.POLL_NANOS
        || PeerReachability.of(member, cluster) == PeerReachability.REACHED;
  }

  /**
   * Returns whether the average between two followers is left from a fault that is over. No read
   * uses their link, so this looks at their links to the leader.
   */
  private static boolean recovered(MemberWindow one, MemberWindow other, ClusterWindow cluster) {
    return (recentlySlow(one, cluster) || recentlySlow(other, cluster))
        && QuorumReads.fast(one, cluster)
        && QuorumReads.fast(other, cluster);
  }

  /**
   * Returns whether a member that is usually fast, or fast again, has just paused. That raises the
   * average too.
   */
  private static boolean paused(MemberWindow member, ClusterWindow cluster) {
    List<ReadResult<RaftReading>> polls =
        Lookback.within(member.raft(), cluster.nowNanos(), FALLEN_NANOS);
    List<ReadResult<RaftReading>> latest =
        Lookback.within(polls, cluster.nowNanos(), Thresholds.WINDOW_NANOS);
    return Math.min(Lookback.median(polls), Lookback.median(latest))
            < cluster.timing(member).heartbeatNanos() / 2
        && polls.stream().anyMatch(each -> each.nanos() >= Lookback.SECOND);
  }

  private static boolean recentlySlow(MemberWindow follower, ClusterWindow cluster) {
    long now = cluster.nowNanos();
    long alone =
        Lookback.median(
            Lookback.within(follower.canary().serializable(), now, Thresholds.WINDOW_NANOS));
    double limit =
        Math.max(
            cluster.timing(follower).heartbeatNanos() / 2.0,
            QuorumReads.allowanceNanos(cluster, alone));
    return !Lookback.within(follower.canary().linearizable(), now, FALLEN_NANOS).stream()
            .allMatch(Lookback::reachedQuorum)
        || QuorumReads.within(follower, cluster, FALLEN_NANOS).stream()
                .filter(read -> read.nanos() - alone >= limit)
                .count()
            >= Thresholds.ENOUGH_SAMPLES;
  }

  private static @Nullable Buckets trips(MemberWindow member, String peer, long now) {
    List<MetricsReading> readings = Lookback.responses(member.metrics(), now, TRIPS_NANOS);
    return readings.size() < 2
        ? null
        : readings.getLast().histogramGrowth(EtcdMetric.PEER_RTT, peer, readings.getFirst());
  }

  /** The mean round-trip time that etcd recorded in one polling interval, in seconds. */
  private record Trips(long endNanos, double mean) {}

  /**
   * Returns whether a link is still slow. etcd's round-trip time to the peer must be high in two
   * measurements, and must not be falling. A falling value would mean that the link has recovered.
   */
  private static boolean staySlow(
      MemberWindow member, String peer, double limit, ClusterWindow cluster) {
    Trips latest = null;
    Trips before = null;
    MetricsReading later = null;
    long end = 0;
    for (ReadResult<MetricsReading> outcome :
        Lookback.within(member.metrics(), cluster.nowNanos(), TRIPS_NANOS).reversed()) {
      MetricsReading reading = outcome.answer();
      if (reading == null) {
        continue;
      }
      Buckets step =
          later == null ? null : later.histogramGrowth(EtcdMetric.PEER_RTT, peer, reading);
      if (step != null && step.count() > 0) {
        Trips seen = new Trips(end, step.mean());
        latest = latest == null ? seen : latest;
        if (latest.endNanos - end >= APART_NANOS) {
          before = seen;
          break;
        }
      }
      later = reading;
      end = outcome.endNanos();
    }
    return latest != null
        && before != null
        && before.mean >= limit
        && latest.mean >= Math.max(limit, FALLING * before.mean);
  }
}
