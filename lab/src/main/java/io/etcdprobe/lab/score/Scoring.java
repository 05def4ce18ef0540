package io.etcdprobe.lab.score;

import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.lab.cluster.LeaderChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/**
 * Compares the reported findings with the findings that a scenario run expects. The reports come
 * from the monitoring command under test (the "watchdog").
 *
 * <p>A finding is correct if it matches an active {@link Expectation}. An expectation is active
 * between its start and its end, and for a grace period after its end.
 *
 * <p>There are two kinds of incorrect findings. A <em>wrong</em> finding is reported while a
 * different finding is expected. A <em>false</em> finding (a false alarm) is reported while nothing
 * is expected. If the same member and cause are reported again within {@link #SAME_EPISODE_NANOS},
 * they count only once.
 *
 * <p>An {@link Severity#INFO} finding is never a false alarm. It counts as a detection only if the
 * expected severity is info. If only an info finding is expected, a warning is incorrect.
 */
public final class Scoring {

  /**
   * The default grace period, in seconds. A finding still counts as correct for this long after its
   * fault has ended.
   */
  public static final int GRACE_SECONDS = 30;

  /** If an incorrect finding is reported again within this time, it counts only once. */
  static final long SAME_EPISODE_NANOS = 10_000_000_000L;

  private static final double NANOS_PER_SECOND = 1e9;

  private final long graceNanos;

  /**
   * Creates a scorer with the given grace period.
   *
   * @param graceNanos the grace period, in nanoseconds. A finding still counts as correct for this
   *     long after its fault has ended.
   */
  public Scoring(long graceNanos) {
    this.graceNanos = graceNanos;
  }

  /**
   * Records whether and when the monitoring command under test reported an expected finding.
   *
   * @param seconds how long after the start of the fault the first correct finding came. It is
   *     empty if the fault was missed.
   * @param exact true if the command named the exact cause at least once. It is false if the
   *     command named only alternative causes.
   * @param lessSpecific true if the fault was found only as an unresponsive member, without a cause
   */
  public record Detection(
      Expectation expected, OptionalDouble seconds, boolean exact, boolean lessSpecific) {}

  /**
   * An incorrect finding. If it is reported again within 10s of its previous report, it still
   * counts as one finding.
   *
   * @param second when the finding was first reported, in seconds since the start of the run
   */
  public record Blame(String member, String cause, Severity severity, double second) {}

  /**
   * The score of one scenario run.
   *
   * @param detections one entry for each required finding, which says whether and when it was
   *     reported
   * @param wrong the incorrect findings that were reported while a different finding was expected
   * @param falsely the false alarms. These findings were reported while no finding was expected.
   * @param quietSeconds the time during which no finding was expected, in seconds
   * @param leaderChanges the number of leader changes after the run started
   * @param leadSeconds how many seconds a correct finding came before the next leader change. Only
   *     the first leader change after the start of the fault counts. With several faults, the
   *     largest value is used. The value is negative if the finding came after the leader change.
   *     It is empty if there was no correct finding or no leader change.
   * @param judgements the number of reports that were scored
   */
  public record Score(
      List<Detection> detections,
      List<Blame> wrong,
      List<Blame> falsely,
      double quietSeconds,
      int leaderChanges,
      OptionalDouble leadSeconds,
      int judgements) {}

  /**
   * Compares the reports of the monitoring command under test with the expected findings.
   *
   * @param lines the command's reports, in chronological order
   * @param changes the leader changes, in chronological order
   */
  public Score score(
      long beginNanos,
      long endNanos,
      List<Expectation> expectations,
      List<WatchdogLine> lines,
      List<LeaderChange> changes) {
    List<WatchdogLine> within =
        lines.stream()
            .filter(line -> line.atNanos() - beginNanos >= 0 && line.atNanos() - endNanos <= 0)
            .toList();
    List<Blame> wrong = new ArrayList<>();
    List<Blame> falsely = new ArrayList<>();
    List<Expectation> excuses =
        expectations.stream().filter(Expectation::justifiesWarning).toList();
    blame(beginNanos, excuses, within, wrong, falsely);
    List<Detection> detections =
        expectations.stream()
            .filter(Expectation::required)
            .map(expected -> detect(expected, within))
            .toList();
    List<LeaderChange> later =
        changes.stream().filter(change -> change.atNanos() - beginNanos >= 0).toList();
    return new Score(
        detections,
        List.copyOf(wrong),
        List.copyOf(falsely),
        quietSeconds(beginNanos, endNanos, excuses),
        later.size(),
        lead(detections, later),
        within.size());
  }

  private Detection detect(Expectation expected, List<WatchdogLine> lines) {
    OptionalDouble seconds = OptionalDouble.empty();
    boolean exact = false;
    boolean named = false;
    for (WatchdogLine line : lines) {
      if (!expected.isActiveAt(line.atNanos(), graceNanos)) {
        continue;
      }
      for (WatchdogReport.Finding finding : line.report().findings()) {
        if (expected.foundBy(finding)) {
          if (seconds.isEmpty()) {
            seconds = OptionalDouble.of((line.atNanos() - expected.fromNanos()) / NANOS_PER_SECOND);
          }
          exact |= expected.exact(finding);
          named |= expected.names(finding);
        }
      }
    }
    return new Detection(expected, seconds, exact, seconds.isPresent() && !named);
  }

  private static boolean counts(WatchdogReport.Finding finding) {
    return finding.severity().compareTo(Severity.INFO) > 0;
  }

  private record Key(String member, String cause, boolean falsely) {}

  private void blame(
      long beginNanos,
      List<Expectation> expectations,
      List<WatchdogLine> lines,
      List<Blame> wrong,
      List<Blame> falsely) {
    Map<Key, Long> lastReported = new HashMap<>();
    for (WatchdogLine line : lines) {
      long at = line.atNanos();
      List<Expectation> active =
          expectations.stream().filter(expected -> expected.isActiveAt(at, graceNanos)).toList();
      for (WatchdogReport.Finding finding : line.report().findings()) {
        if (!counts(finding) || active.stream().anyMatch(truth -> truth.matches(finding))) {
          continue;
        }
        Key key = new Key(finding.member(), finding.cause(), active.isEmpty());
        Long last = lastReported.put(key, at);
        if (last == null || at - last > SAME_EPISODE_NANOS) {
          (key.falsely ? falsely : wrong)
              .add(
                  new Blame(
                      finding.member(),
                      finding.cause(),
                      finding.severity(),
                      (at - beginNanos) / NANOS_PER_SECOND));
        }
      }
    }
  }

  /**
   * Returns the number of seconds in which no finding was expected. The grace period after each
   * expected finding is not included.
   */
  private double quietSeconds(long beginNanos, long endNanos, List<Expectation> expectations) {
    long quiet = 0;
    long reached = beginNanos;
    List<Expectation> inOrder =
        expectations.stream()
            .sorted(Comparator.comparingLong(expected -> expected.fromNanos() - beginNanos))
            .toList();
    for (Expectation expected : inOrder) {
      long from = Math.min(expected.fromNanos() - beginNanos, endNanos - beginNanos) + beginNanos;
      quiet += Math.max(0, from - reached);
      long until = expected.toNanos() + graceNanos;
      reached = until - reached > 0 ? until : reached;
    }
    return (quiet + Math.max(0, endNanos - reached)) / NANOS_PER_SECOND;
  }

  private static OptionalDouble lead(List<Detection> detections, List<LeaderChange> changes) {
    OptionalDouble lead = OptionalDouble.empty();
    for (Detection detection : detections) {
      long from = detection.expected().fromNanos();
      for (LeaderChange change : changes) {
        if (change.atNanos() - from >= 0) {
          if (detection.seconds().isPresent()) {
            double ahead =
                (change.atNanos() - from) / NANOS_PER_SECOND - detection.seconds().getAsDouble();
            lead = OptionalDouble.of(Math.max(ahead, lead.orElse(Double.NEGATIVE_INFINITY)));
          }
          break;
        }
      }
    }
    return lead;
  }
}
