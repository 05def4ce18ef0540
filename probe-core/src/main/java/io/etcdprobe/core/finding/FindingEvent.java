package io.etcdprobe.core.finding;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.etcdprobe.core.common.json.Keyed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A change in a finding, as written to JSON.
 *
 * @param time when the change happened, in UTC
 * @param event the type of change
 * @param finding the finding that changed
 * @param severityBefore the previous severity; null if the severity did not change
 * @param durationNanos the time since the finding started, in nanoseconds
 */
public record FindingEvent(
    Instant time,
    Kind event,
    @JsonUnwrapped Finding finding,
    @Nullable Severity severityBefore,
    long durationNanos) {

  /** The way in which a finding changed from one report to the next. */
  public enum Kind implements Keyed {
    BEGAN,
    WORSE,
    BETTER,
    /**
     * The finding names a new {@link Contributor}, such as a process that may have caused a stall.
     */
    ATTRIBUTED,
    ENDED
  }

  /** The key that identifies a finding across reports. */
  private record Identity(String member, Cause cause) {}

  /**
   * Returns the changes from one report to the next. If a report has two findings with the same
   * member and cause, the worse one counts.
   *
   * @param before the previous report, or null for the first report, in which all findings are new
   */
  public static List<FindingEvent> between(@Nullable WatchReport before, WatchReport after) {
    Map<Identity, Finding> known = before == null ? Map.of() : identified(before);
    Map<Identity, Finding> now = identified(after);
    List<FindingEvent> events = new ArrayList<>();
    now.forEach((identity, finding) -> {
      Finding was = known.get(identity);
      Kind change = change(was, finding);
      if (change != null) {
        Severity severity = was == null || change == Kind.ATTRIBUTED ? null : was.severity();
        events.add(of(change, after.time(), finding, severity));
      }
    });
    known.forEach((identity, finding) -> {
      if (!now.containsKey(identity)) {
        events.add(of(Kind.ENDED, after.time(), finding, null));
      }
    });
    return events;
  }

  private static Map<Identity, Finding> identified(WatchReport report) {
    Map<Identity, Finding> identified = new LinkedHashMap<>();
    for (Finding finding : report.findings()) {
      identified.merge(
          new Identity(finding.member(), finding.cause()),
          finding,
          (one, other) -> other.severity().above(one.severity()) ? other : one);
    }
    return identified;
  }

  private static @Nullable Kind change(@Nullable Finding was, Finding finding) {
    if (was == null) {
      return Kind.BEGAN;
    }
    int grown = Integer.compare(finding.severity().rank(), was.severity().rank());
    if (grown != 0) {
      return grown > 0 ? Kind.WORSE : Kind.BETTER;
    }
    boolean newName =
        finding.contributors().stream()
            .anyMatch(named -> was.contributors().stream().noneMatch(named::isSameAs));
    return newName ? Kind.ATTRIBUTED : null;
  }

  private static FindingEvent of(
      Kind event, Instant time, Finding finding, @Nullable Severity before) {
    return new FindingEvent(
        time,
        event,
        finding,
        before,
        Math.max(0, Duration.between(finding.since(), time).toNanos()));
  }
}
