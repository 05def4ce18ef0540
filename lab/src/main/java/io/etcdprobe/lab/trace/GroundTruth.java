package io.etcdprobe.lab.trace;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.lab.score.ClientImpact;
import io.etcdprobe.lab.score.Expectation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes the real faults that occurred while a trace was recorded. In the trace's {@code .txt}
 * file, this description is the part above the line of dashes. See {@code
 * docs/development/traces.md} for the format. Times are in nanoseconds since the first report of
 * the trace.
 *
 * @param fromNanos the start of the period in which findings are scored
 * @param toNanos the end of the period in which findings are scored
 * @param expectations the required and optional findings
 * @param impact the impact on Kubernetes clients, or null if the run had no such clients
 */
record GroundTruth(
    long fromNanos, long toNanos, List<Expectation> expectations, @Nullable ClientImpact impact) {

  private static final String ANY_MEMBER = "*";

  /**
   * Parses the description of the real faults, which is the first part of a trace's {@code .txt}
   * file. An empty text means that the cluster was healthy the whole time.
   *
   * @throws IllegalArgumentException if a line is malformed. The message quotes the line.
   */
  static GroundTruth parse(String text) {
    long from = 0;
    long to = Long.MAX_VALUE;
    List<Expectation> expectations = new ArrayList<>();
    ImpactLines impact = new ImpactLines();
    for (String line : text.lines().map(String::strip).toList()) {
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      String[] words = line.split("\\s+", -1);
      try {
        if (words[0].equals("scored") && words.length == 3) {
          from = nanos(words[1]);
          to = nanos(words[2]);
        } else if (!impact.read(line)) {
          expectations.add(expectation(words));
        }
      } catch (IllegalArgumentException malformed) {
        throw new IllegalArgumentException(
            "cannot read '%s': %s".formatted(line, malformed.getMessage()), malformed);
      }
    }
    return new GroundTruth(from, to, expectations, impact.impact());
  }

  private static Expectation expectation(String[] words) {
    if (words.length != 6 || !Set.of("must", "may").contains(words[0])) {
      throw new IllegalArgumentException(
          "expected 'scored FROM TO' or 'must|may FROM TO MEMBER SEVERITY CAUSE[,CAUSE...]'");
    }
    List<Cause> causes =
        Stream.of(words[5].split(",", -1))
            .map(key ->
                Cause.of(key)
                    .orElseThrow(() -> new IllegalArgumentException("unknown cause " + key)))
            .toList();
    Severity severity =
        Stream.of(Severity.values())
            .filter(each -> each.key().equals(words[4]))
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException("unknown severity " + words[4]));
    return new Expectation(
        words[3].equals(ANY_MEMBER) ? null : words[3],
        causes,
        severity,
        words[0].equals("must"),
        nanos(words[1]),
        nanos(words[2]));
  }

  /**
   * Formats this record as text that {@link #parse} can read. The text does not include the client
   * impact, because {@link ImpactLines} writes that part.
   */
  String text() {
    StringBuilder text =
        new StringBuilder("scored %s %s\n".formatted(seconds(fromNanos), seconds(toNanos)));
    for (Expectation each : expectations) {
      text.append(
          "%s %s %s %s %s %s\n"
              .formatted(
                  each.required() ? "must" : "may",
                  seconds(each.fromNanos()),
                  seconds(each.toNanos()),
                  Objects.requireNonNullElse(each.member(), ANY_MEMBER),
                  each.severity().key(),
                  each.causes().stream().map(Cause::key).collect(Collectors.joining(","))));
    }
    return text.toString();
  }

  static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.1f", nanos / 1e9);
  }

  static long nanos(String seconds) {
    return Math.round(Double.parseDouble(seconds) * 1e9);
  }
}
