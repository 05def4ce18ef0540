package io.etcdprobe.core.watch.rule.raft;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.text.Plural;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.common.timing.ClientDeadlines;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.HarmedRequests;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reports test requests that were slow or failed, whatever the reason. One request counts if it
 * took 1s, the Kubernetes objective for p99 write latency. Five in a row count if they failed or
 * took two heartbeat intervals.
 *
 * <p>The finding is about the cluster, because the member that a request went through need not be
 * at fault.
 */
public final class RequestRule implements Rule {

  @Override
  public List<Suspicion> suspect(Facts facts) {
    List<String> through = new ArrayList<>();
    List<ReadResult<Long>> harmed = new ArrayList<>();
    boolean failed = false;
    for (MemberWindow member : facts.window().members()) {
      List<ReadResult<Long>> own =
          HarmedRequests.of(member, facts)
              .filter(each ->
                  !each.ok() || !facts.probe().explainsAround(each.endNanos(), each.nanos()))
              .filter(each -> !lateWithoutQuorum(each, member))
              .toList();
      if (steady(own, member, facts.window().nowNanos())
          || own.stream().anyMatch(each -> each.nanos() >= Lookback.SECOND)) {
        through.add(member.name());
        harmed.addAll(own);
        long limit = ClientDeadlines.requestNanos(facts.window().timing(member));
        failed |=
            !Collections.disjoint(
                own, HarmedRequests.failed(member, facts.window().nowNanos(), limit));
      }
    }
    if (harmed.isEmpty()) {
      return List.of();
    }
    long longest = harmed.stream().mapToLong(ReadResult::nanos).max().orElseThrow();
    return List.of(
        Suspicion.of(Finding.CLUSTER, Cause.SLOW_REQUESTS, Severity.WARNING)
            .text(
                "%s through %s %s up to %s in the last 20s"
                    .formatted(
                        Plural.of(harmed.size(), "test request"),
                        WordList.of(through.stream().sorted().toList()),
                        failed ? "failed or took" : "took",
                        ValueText.nanos(longest)))
            .evidence(Measure.LONGEST_REQUEST_SECONDS, longest / 1e9, "etcd-probe")
            .advice(Step.readLog("See which requests were slow", Collections.min(through)))
            // The cause, or the proof that the work was planned, takes a moment to arrive.
            .after(Thresholds.SETTLING_NANOS));
  }

  private static boolean steady(List<ReadResult<Long>> harmed, MemberWindow member, long now) {
    return Stream.of(member.canary().puts(), member.canary().linearizable())
        .map(results -> Lookback.within(results, now, Thresholds.WINDOW_NANOS).reversed())
        .anyMatch(latest ->
            latest.stream().takeWhile(harmed::contains).count() >= Thresholds.ENOUGH_SAMPLES);
  }

  /**
   * Returns whether a request that needs no quorum was about as late. Our own link may then be at
   * fault, and the rules for pauses and missing responses decide, if they can read the Raft state.
   */
  private static boolean lateWithoutQuorum(ReadResult<Long> request, MemberWindow member) {
    return member.live()
        && member.raft().stream()
            .filter(each ->
                each.startNanos() - request.endNanos() < 0
                    && request.startNanos() - each.endNanos() < 0)
            .anyMatch(each -> each.nanos() >= request.nanos() / 2);
  }
}
