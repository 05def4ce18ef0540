package io.etcdprobe.lab.kubernetes;

import io.etcdprobe.lab.score.ClientImpact.Failure;
import io.etcdprobe.lab.score.ClientImpact.Requests;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Records the results of requests. Times are {@link System#nanoTime} values. Methods that take a
 * time range select requests by the time when they were sent.
 */
final class RequestLog {

  private final List<Long> pending = new ArrayList<>();
  private final List<ApiRequest> results = new ArrayList<>();

  synchronized void sent(long sentNanos) {
    pending.add(sentNanos);
  }

  synchronized void ended(ApiRequest request) {
    pending.remove(Long.valueOf(request.sentNanos()));
    results.add(request);
  }

  /** Returns whether all requests sent before the given time have completed. */
  synchronized boolean completeUntil(long nanos) {
    return pending.stream().allMatch(sent -> sent - nanos >= 0);
  }

  /** Summarizes the completed requests that were sent in the given time range. */
  Requests summary(long fromNanos, long toNanos) {
    List<ApiRequest> range = between(fromNanos, toNanos);
    List<ApiRequest> failed = range.stream().filter(result -> result.error() != null).toList();
    return new Requests(
        range.size(),
        failed.size(),
        range.stream().mapToLong(result -> result.endNanos() - result.sentNanos()).max().orElse(0),
        failed.stream()
            .min(Comparator.comparingLong(result -> result.endNanos() - fromNanos))
            .map(result -> new Failure(result.sentNanos(), result.endNanos()))
            .orElse(null));
  }

  /** Returns how often each error occurred in the given time range. */
  Map<String, Integer> errors(long fromNanos, long toNanos) {
    Map<String, Integer> counts = new TreeMap<>();
    for (ApiRequest result : between(fromNanos, toNanos)) {
      if (result.error() != null) {
        counts.merge(result.error(), 1, Integer::sum);
      }
    }
    return counts;
  }

  /** Returns the completed requests that were sent in the given time range. */
  synchronized List<ApiRequest> between(long fromNanos, long toNanos) {
    return results.stream()
        .filter(result -> result.sentNanos() - fromNanos >= 0 && result.sentNanos() - toNanos < 0)
        .toList();
  }
}
