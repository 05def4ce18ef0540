package io.etcdprobe.core.watch.history;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.StallPeriod;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A time in which the sidecar did not run, although it was not restarted. That alone says nothing
 * about etcd. The whole node was frozen if a peer also lost its connection to the member or went on
 * without it, while neither of them restarted.
 *
 * @param before each member's last metrics before the gap, by ID
 */
record NodeFreeze(Instant from, Instant to, Map<String, MetricsReading> before) {

  /** The peers' metrics are read again within this time. */
  private static final Duration NOTICED = Duration.ofSeconds(30);

  /** Returns each member's latest metrics, by ID. */
  static Map<String, MetricsReading> pages(ClusterWindow window) {
    Map<String, MetricsReading> pages = new HashMap<>();
    for (MemberWindow member : window.members()) {
      Optional.ofNullable(Lookback.last(member.metrics()))
          .ifPresent(page -> pages.put(member.id(), page));
    }
    return pages;
  }

  /** Returns whether it is too late for a proof. */
  boolean expired(Instant now) {
    return now.isAfter(to.plus(NOTICED));
  }

  /** Returns the finding about this node's member, if the readings prove the freeze. */
  Optional<Finding> finding(ClusterWindow window) {
    return window.localMember().filter(member -> wasLost(member, window)).map(this::finding);
  }

  /** The member's own counters may show the loss much later, or not at all. */
  private boolean wasLost(MemberWindow member, ClusterWindow window) {
    return !restarted(member, window)
        && window.members().stream()
            .filter(peer -> !restarted(peer, window))
            .anyMatch(peer -> hasLost(peer, member) || wentOnWithout(peer, member));
  }

  /** After a short freeze, the connections are still open, but TCP waits before it retransmits. */
  private boolean wentOnWithout(MemberWindow peer, MemberWindow member) {
    return hasLeader(before.get(member.id()), 1)
        && hasLeader(Lookback.last(member.metrics()), 0)
        && hasLeader(Lookback.last(peer.metrics()), 1);
  }

  private static boolean hasLeader(@Nullable MetricsReading page, int value) {
    return page != null && page.value(EtcdMetric.HAS_LEADER) == value;
  }

  private boolean hasLost(MemberWindow peer, MemberWindow member) {
    MetricsReading then = before.get(peer.id());
    MetricsReading now = Lookback.last(peer.metrics());
    return then != null
        && now != null
        && now.growthByLabel(EtcdMetric.DISCONNECTED_PEERS, then).getOrDefault(member.id(), 0.0)
            > 0;
  }

  /** Returns whether a member has restarted in the gap, or that is not known yet. */
  private boolean restarted(MemberWindow member, ClusterWindow window) {
    MetricsReading then = before.get(member.id());
    MetricsReading now = Lookback.fresh(member.metrics(), window.nowNanos());
    // The start time also changes with the clock, but then the CPU time goes on.
    return then == null
        || now == null
        || now.equals(then)
        || (!now.sameProcess(then)
            && now.value(EtcdMetric.CPU_SECONDS) < then.value(EtcdMetric.CPU_SECONDS));
  }

  private Finding finding(MemberWindow member) {
    Duration length = Duration.between(from, to);
    return new Finding(
            member.name(),
            Cause.UNRESPONSIVE,
            Severity.WARNING,
            from,
            "its sidecar did not run for %s, and a peer lost etcd in that time"
                .formatted(LatencyText.span(length)),
            List.of(
                new Evidence(
                    Measure.NODE_FROZEN_SECONDS,
                    length.toMillis() / 1e3,
                    EtcdMetric.DISCONNECTED_PEERS)),
            List.of())
        .withLatestStall(new StallPeriod(from, to));
  }
}
