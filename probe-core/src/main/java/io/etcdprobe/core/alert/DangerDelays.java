package io.etcdprobe.core.alert;

import io.etcdprobe.core.alert.Problem.Kind;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * Says when something that runs out, or is critical, becomes a page. Not thread-safe.
 *
 * <p>A danger must last for 30s, and a short trend must become a long one, because it can be a
 * single download. But no delay outlasts half of the time that is left, including the alert's
 * delivery.
 */
final class DangerDelays {

  private static final Duration CONFIRMATION = Duration.ofSeconds(30);

  /** A scrape interval, and the time that Prometheus and Alertmanager need. */
  private static final Duration DELIVERY = Duration.ofSeconds(30);

  /** A state that is missing for this long begins again. A forecast can miss a few evaluations. */
  private static final Duration GAP = Duration.ofSeconds(15);

  private record Key(String member, Cause cause, boolean forecast) {}

  private record Seen(Instant first, Instant last) {}

  private final Map<Key, Seen> seen = new HashMap<>();

  /** Returns the alert that is due for a finding. A danger that has to wait needs maintenance. */
  Kind due(Finding finding, Instant now) {
    seen.values().removeIf(each -> each.last.isAfter(now) || each.last.plus(GAP).isBefore(now));
    Kind kind = AlertKinds.of(finding);
    if (kind != Kind.IN_DANGER && kind != Kind.MAINTENANCE) {
      return kind;
    }
    boolean confirmed =
        kind == Kind.IN_DANGER && waited(finding, false, now).compareTo(CONFIRMATION) >= 0;
    boolean urgent =
        AlertKinds.timeLeft(finding)
            .filter(
                left -> waited(finding, true, now).plus(DELIVERY).compareTo(left.dividedBy(2)) >= 0)
            .isPresent();
    return confirmed || urgent ? Kind.IN_DANGER : Kind.MAINTENANCE;
  }

  private Duration waited(Finding finding, boolean forecast, Instant now) {
    Seen times =
        seen.merge(
            new Key(finding.member(), finding.cause(), forecast),
            new Seen(now, now),
            (earlier, _) -> new Seen(earlier.first, now));
    return Duration.between(times.first, now);
  }
}
