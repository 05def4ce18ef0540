package io.etcdprobe.core.alert;

import io.etcdprobe.core.alert.Problem.Kind;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.Thresholds;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says which alert a finding belongs to. */
final class AlertKinds {

  /** What runs out sooner cannot wait for somebody to read a ticket. */
  private static final Duration SOON = Duration.ofMinutes(15);

  /** The stages of a database that fills up. */
  private static final List<Cause> STAGES = List.of(Cause.NOT_COMPACTED, Cause.QUOTA, Cause.ALARM);

  private AlertKinds() {}

  static Kind of(Finding finding) {
    boolean critical = finding.severity() == Severity.CRITICAL;
    return switch (finding.cause()) {
      case ALARM -> Kind.WRITES_REFUSED;
      case DISK_FULL, POOL_FULL, QUOTA ->
          critical || fullSoon(finding) ? Kind.IN_DANGER : Kind.MAINTENANCE;
      case CERTIFICATE_EXPIRY,
          DATA_DIVERGED,
          KERNEL_TABLE,
          MEMORY_LIMIT,
          OPEN_FILES,
          OTHER_CLUSTER,
          REVISION_WENT_BACK ->
          critical ? Kind.IN_DANGER : Kind.MAINTENANCE;
      case NAME_LOOKUP -> critical ? Kind.DEGRADED : Kind.MAINTENANCE;
      case APPLY_BACKLOG -> critical ? Kind.IN_DANGER : Kind.DEGRADED;
      case WRONG_ADDRESS ->
          Measure.NO_CLIENT_LISTENER.isIn(finding.evidence()) ? Kind.DEGRADED : Kind.MAINTENANCE;
      case BOND_DEGRADED,
          CLOCK,
          FILE_SYSTEM,
          NOT_COMPACTED,
          NOT_DURABLE,
          PEER_LINK_DOWN,
          SETTINGS_DIFFER,
          STORAGE_DEGRADED ->
          Kind.MAINTENANCE;
      default -> Kind.DEGRADED;
    };
  }

  /** Returns whether one cause is a later stage of another, which then needs no alert. */
  static boolean isLaterStage(Cause later, Cause earlier) {
    return STAGES.contains(earlier) && STAGES.indexOf(later) > STAGES.indexOf(earlier);
  }

  /**
   * A short trend can be a single download. {@link DangerDelays} limits the wait for a long one.
   */
  private static boolean fullSoon(Finding finding) {
    double trend = Measure.TREND_SECONDS.of(finding.evidence());
    return (trend == 0 || trend >= Thresholds.TREND_NANOS / 1e9) && timeLeft(finding).isPresent();
  }

  /** Returns the finding's forecast, if something runs out too soon for a ticket. */
  static Optional<Duration> timeLeft(Finding finding) {
    return Stream.of(Measure.SECONDS_UNTIL_FULL, Measure.SECONDS_UNTIL_QUOTA)
        .filter(left -> left.isIn(finding.evidence()))
        .map(left -> Duration.ofMillis(Math.round(1000 * left.of(finding.evidence()))))
        .filter(left -> left.compareTo(SOON) < 0)
        .findFirst();
  }
}
