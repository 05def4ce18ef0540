package io.etcdprobe.core.watch.rule.process;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.MemberRule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import org.jspecify.annotations.Nullable;

/**
 * Reports watchers that keep lagging.
 *
 * <p>Every 100ms, etcd runs a round that brings slow watchers up to date. A watcher that starts at
 * an old revision counts as slow until the next round. So if clients open watches all the time, the
 * number of slow watchers alone proves nothing.
 *
 * <p>Watchers keep lagging in only two cases (server/storage/mvcc/watchable_store.go). Either the
 * queue of their watch stream is full, or there are more slow watchers than one round can handle.
 */
public final class SlowWatcherRule implements MemberRule {

  /**
   * The number of responses that fit in the queue of a watch stream (etcd's chanBufLen). Each
   * response has at least one event.
   */
  private static final int QUEUE_LENGTH = 128;

  /** The number of slow watchers that etcd brings up to date in one round (maxWatchersPerSync). */
  private static final int PER_ROUND = 512;

  @Override
  public @Nullable Suspicion suspect(MemberWindow member, Facts facts) {
    long now = facts.window().nowNanos();
    MetricsReading last = Lookback.fresh(member.metrics(), now);
    if (last == null
        || !Lookback.responses(member.metrics(), now, Thresholds.SHORT_WINDOW_NANOS).stream()
            .allMatch(SlowWatcherRule::behind)) {
      return null;
    }
    double slow = last.value(EtcdMetric.SLOW_WATCHERS);
    double all = last.value(EtcdMetric.WATCHERS);
    double pending = last.value(EtcdMetric.PENDING_EVENTS);
    Suspicion suspicion =
        Suspicion.of(member, Cause.SLOW_WATCHERS, Severity.WARNING)
            .evidence("slow_watchers", slow, EtcdMetric.SLOW_WATCHERS)
            .evidence("watchers", all, EtcdMetric.WATCHERS)
            .evidence("pending_events", pending, EtcdMetric.PENDING_EVENTS)
            .after(Thresholds.SUSTAINED_NANOS);
    String text = "%s of its %s watchers are behind".formatted(Math.round(slow), Math.round(all));
    return pending >= QUEUE_LENGTH
        ? suspicion.text(text + ", and " + Math.round(pending) + " events are waiting to be sent")
        : suspicion
            .text(text + ", more than etcd catches up in one round (" + PER_ROUND + ")")
            .advice(Step.run("See how many watches the clients open", "sudo etcd-probe top"));
  }

  private static boolean behind(MetricsReading metrics) {
    double slow = metrics.value(EtcdMetric.SLOW_WATCHERS);
    return slow > PER_ROUND
        || (slow > 0 && metrics.value(EtcdMetric.PENDING_EVENTS) >= QUEUE_LENGTH);
  }
}
