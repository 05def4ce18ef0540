package io.etcdprobe.lab.trace;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.lab.score.Expectation;
import io.etcdprobe.lab.score.ImpactVerdict;
import io.etcdprobe.lab.score.Scoring;
import io.etcdprobe.lab.score.WatchdogLine;
import io.etcdprobe.lab.score.WatchdogReport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the result of running the detection rules on a recorded trace.
 *
 * @param name the name of the {@link TraceCase}
 * @param periods the periods in which findings were reported, in chronological order. A change of
 *     severity starts a new period.
 * @param score how well the findings match the real faults
 * @param verdict shows whether a critical finding was reported before Kubernetes clients were
 *     harmed. It is null if the run had no such clients.
 * @param examples one example finding for each kind of message. Messages that differ only in their
 *     numbers are of the same kind.
 * @param moves the leadership transfers that {@code --protect dry-run} would have made
 * @param wrongMoves the unjustified leadership transfers. A transfer is justified only if the old
 *     leader had a disk or CPU fault and the new leader did not.
 */
public record Outcome(
    String name,
    List<Period> periods,
    Scoring.Score score,
    @Nullable ImpactVerdict verdict,
    List<Finding> examples,
    List<Move> moves,
    List<Move> wrongMoves) {

  private static final Set<Cause> DISK_OR_CPU =
      Set.of(Cause.DISK_SLOW, Cause.DISK_STALL, Cause.CPU_STARVED);

  /** A leadership transfer between two members, which are identified by name. */
  public record Move(long atNanos, String from, String to) {}

  /**
   * A period during which a finding or an unknown status was reported.
   *
   * @param what the member, cause and severity of the finding, or {@code status unknown}
   */
  public record Period(long fromNanos, long toNanos, String what) {}

  static Outcome of(
      String name,
      GroundTruth truth,
      List<WatchdogLine> reports,
      List<Finding> examples,
      List<Move> moves) {
    List<Period> periods = new ArrayList<>();
    Map<String, Long> open = new HashMap<>();
    long last = 0;
    for (WatchdogLine line : reports) {
      Set<String> now = reported(line.report());
      for (String what : Set.copyOf(open.keySet())) {
        if (!now.contains(what)) {
          periods.add(new Period(Objects.requireNonNull(open.remove(what)), line.atNanos(), what));
        }
      }
      now.forEach(what -> open.putIfAbsent(what, line.atNanos()));
      last = line.atNanos();
    }
    for (Map.Entry<String, Long> unfinished : open.entrySet()) {
      periods.add(new Period(unfinished.getValue(), last, unfinished.getKey()));
    }
    periods.sort(Comparator.comparingLong(Period::fromNanos).thenComparing(Period::what));
    Scoring scoring = new Scoring(TimeUnit.SECONDS.toNanos(Scoring.GRACE_SECONDS));
    return new Outcome(
        name,
        periods,
        scoring.score(
            truth.fromNanos(),
            Math.min(truth.toNanos(), last),
            truth.expectations(),
            reports,
            List.of()),
        truth.impact() == null
            ? null
            : ImpactVerdict.of(
                truth.impact(),
                truth.expectations(),
                reports.stream().filter(line -> line.atNanos() <= truth.toNanos()).toList()),
        examples,
        moves,
        moves.stream().filter(move -> !justified(move, truth)).toList());
  }

  /**
   * Returns whether a leadership transfer was justified. This requires that the old leader had an
   * injected disk or CPU fault, and that the new leader had no such fault.
   */
  private static boolean justified(Move move, GroundTruth truth) {
    Set<String> faulty =
        truth.expectations().stream()
            .filter(fault -> fault.fromNanos() <= move.atNanos())
            .filter(fault -> !Collections.disjoint(fault.causes(), DISK_OR_CPU))
            .map(fault -> String.valueOf(fault.member()))
            .collect(Collectors.toSet());
    return faulty.contains(move.from()) && !faulty.contains(move.to());
  }

  private static Set<String> reported(WatchdogReport report) {
    Set<String> reported = new HashSet<>();
    report
        .findings()
        .forEach(found ->
            reported.add(found.member() + " " + found.cause() + " " + found.severity().key()));
    if (report.status().equals("unknown")) {
      reported.add("status unknown");
    }
    return reported;
  }

  /**
   * Returns one line for each missed fault, wrong finding, false alarm and unjustified leadership
   * transfer.
   */
  public List<String> mistakes() {
    List<String> mistakes = new ArrayList<>();
    for (Scoring.Detection detection : score.detections()) {
      Expectation expected = detection.expected();
      if (detection.seconds().isEmpty()) {
        mistakes.add(
            "MISSED "
                + Objects.requireNonNullElse(expected.member(), "*")
                + " "
                + expected.causes().getFirst().key());
      }
    }
    score.wrong().forEach(blame -> mistakes.add("WRONG " + blame.member() + " " + blame.cause()));
    score.falsely().forEach(blame -> mistakes.add("FALSE " + blame.member() + " " + blame.cause()));
    wrongMoves.forEach(move -> mistakes.add("WRONG MOVE " + move.from() + " " + move.to()));
    return mistakes;
  }

  /**
   * Returns the outcome as text. There is one line for each reporting period of a finding, one for
   * each leadership transfer, and one for each mistake. See {@link #mistakes}.
   */
  public String text() {
    Stream<String> findings =
        periods.stream()
            .map(period ->
                "%6s %6s  %s"
                    .formatted(
                        GroundTruth.seconds(period.fromNanos()),
                        GroundTruth.seconds(period.toNanos()),
                        period.what()));
    Stream<String> protection =
        moves.stream()
            .map(move ->
                "%6s %6s  protection would move %s to %s"
                    .formatted(GroundTruth.seconds(move.atNanos()), "", move.from(), move.to()));
    return Stream.concat(Stream.concat(findings, protection), mistakes().stream())
        .map(line -> line + "\n")
        .collect(Collectors.joining());
  }
}
