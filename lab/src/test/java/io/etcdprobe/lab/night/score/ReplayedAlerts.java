package io.etcdprobe.lab.night.score;

import io.etcdprobe.core.alert.Problem;
import io.etcdprobe.core.alert.Problems;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Collects when the replayed sidecars had a problem that is due for an alert, and on which nodes.
 */
final class ReplayedAlerts {

  /** Prometheus may not notice a shorter gap. */
  private static final double GAP_SECONDS = 15;

  private static final class Span {
    final Problem.Id id;
    final double from;
    final Set<String> nodes = new TreeSet<>();
    double to;

    Span(Problem.Id id, double from) {
      this.id = id;
      this.from = from;
    }
  }

  private final List<Span> spans = new ArrayList<>();
  private final Map<Problem.Id, Span> latest = new HashMap<>();

  /** Adds a node's problems at a time in seconds. The times must not decrease. */
  void add(double second, String node, Problems problems) {
    for (Problem problem : problems.open()) {
      Span span = latest.get(problem.id());
      if (span == null || second - span.to > GAP_SECONDS) {
        span = new Span(problem.id(), second);
        spans.add(span);
        latest.put(problem.id(), span);
      }
      span.to = second;
      span.nodes.add(node);
    }
  }

  /** Returns one line for each problem, in the order of their starts. */
  String text() {
    return spans.stream()
        .map(each ->
            "  %.0fs to %.0fs: %s %s, on %s\n"
                .formatted(
                    each.from,
                    each.to,
                    each.id.kind().key(),
                    each.id.member(),
                    String.join(" ", each.nodes)))
        .collect(Collectors.joining("", "problems for the alerts:\n", ""));
  }
}
