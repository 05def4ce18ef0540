package io.etcdprobe.lab.score;

import io.etcdprobe.core.finding.Severity;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Shows whether the monitoring command under test reported a critical finding before the control
 * plane was damaged. The control plane is damaged if a controller loses its lease. It is also
 * damaged if more than 5% of the writes fail during the fault.
 *
 * @param warning the first warning or critical finding after the fault started. It does not have to
 *     be correct. It is null if there was no such finding.
 * @param critical the first correct critical finding after the fault started. Correct means that it
 *     matches a required {@link Expectation}. It is null if there was no such finding.
 */
public record ImpactVerdict(ClientImpact impact, @Nullable Said warning, @Nullable Said critical) {

  /**
   * If more than this percentage of the writes fail during the fault, the control plane counts as
   * damaged.
   */
  private static final int DAMAGE_PERCENT = 5;

  /**
   * The monitoring command under test always gets at least this much time to report a fault. This
   * is true even if writes fail sooner or a lease is lost sooner.
   */
  private static final long MIN_DEADLINE_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** A finding and the time when it was first reported. */
  public record Said(long atNanos, WatchdogReport.Finding finding) {}

  /**
   * Decides whether the monitoring command under test reported the fault in time. The command's
   * reports must be in chronological order.
   */
  public static ImpactVerdict of(
      ClientImpact impact, List<Expectation> expectations, List<WatchdogLine> reports) {
    List<WatchdogLine> since =
        reports.stream().filter(line -> line.atNanos() - impact.faultFromNanos() >= 0).toList();
    return new ImpactVerdict(
        impact,
        first(since, found -> found.severity().compareTo(Severity.WARNING) >= 0),
        first(
            since,
            found ->
                found.severity() == Severity.CRITICAL
                    && expectations.stream()
                        .anyMatch(truth -> truth.required() && truth.matches(found))));
  }

  private static @Nullable Said first(
      List<WatchdogLine> reports, Predicate<WatchdogReport.Finding> wanted) {
    for (WatchdogLine line : reports) {
      for (WatchdogReport.Finding found : line.report().findings()) {
        if (wanted.test(found)) {
          return new Said(line.atNanos(), found);
        }
      }
    }
    return null;
  }

  /**
   * Returns the deadline for reporting a critical finding, in nanoseconds after the fault started.
   * The deadline is the time of the first damage to the control plane, but at least 3s.
   *
   * <p>A lost lease always counts as damage. Failed writes count as damage only if more than 5% of
   * the writes failed during the fault. If there was no damage, the result is empty.
   */
  public OptionalLong dueAfterNanos() {
    ClientImpact.Requests writes = impact.writesInFault();
    LongStream.Builder damage = LongStream.builder();
    impact.lostLeases().forEach(lost -> damage.add(lost.atNanos()));
    if (writes.firstFailure() != null && writes.failed() * 100 > writes.sent() * DAMAGE_PERCENT) {
      damage.add(writes.firstFailure().failedNanos());
    }
    return damage
        .build()
        .map(at -> Math.max(at - impact.faultFromNanos(), MIN_DEADLINE_NANOS))
        .min();
  }

  /**
   * Returns true if the control plane was damaged and the critical finding was late or missing.
   * {@link #dueAfterNanos} defines the damage and the deadline.
   */
  public boolean missed() {
    OptionalLong due = dueAfterNanos();
    return due.isPresent()
        && (critical == null || critical.atNanos() - impact.faultFromNanos() > due.getAsLong());
  }
}
