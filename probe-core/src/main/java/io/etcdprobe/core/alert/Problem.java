package io.etcdprobe.core.alert;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Incident;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An incident that has lasted long enough for an alert, as one sidecar sees it.
 *
 * @param id what stays the same while the problem lasts
 * @param length how long it has lasted
 * @param episodes how often it has happened in that time
 * @param report the report with only the incident's findings, its cause first
 * @param loss what the timeline shows of it; null if only findings show it
 * @param incident the ID of its incident; null if it belongs to no single one
 */
public record Problem(
    Id id,
    Duration length,
    int episodes,
    WatchReport report,
    @Nullable Loss loss,
    @Nullable String incident) {

  /** Creates a problem that belongs to no single incident. */
  public Problem(Id id, Duration length, int episodes, WatchReport report, @Nullable Loss loss) {
    this(id, length, episodes, report, loss, null);
  }

  Problem in(Incident whole) {
    return new Problem(id, length, episodes, report, loss, whole.id());
  }

  /** The kinds of problem. The kind selects the alert. */
  public enum Kind implements Keyed {
    /** No write commits. A sidecar on a node that is cut off reports this too. */
    UNAVAILABLE,
    /** An alarm makes etcd refuse writes. */
    WRITES_REFUSED,
    /** Requests keep timing out, although the cluster commits. */
    REQUESTS_FAILING,
    /** The sidecar's own member has no quorum. In an outage, every sidecar reports this too. */
    CUT_OFF,
    /** An outage is minutes away, or clients get wrong data. */
    IN_DANGER,
    /** A member is away, or restarts again and again. */
    MEMBER_DOWN,
    /** A member keeps being slow. */
    DEGRADED,
    /** A long stall or a short outage has just ended. */
    DISRUPTED,
    /** The ranking has a member at risk. This is no incident, so only the metrics have it. */
    AT_RISK,
    /** Something needs work that can wait, and does not go away by itself. */
    MAINTENANCE
  }

  /**
   * The identity of a problem. A change of it sends a new notification.
   *
   * @param member the member's name, or {@link Finding#CLUSTER}
   * @param cause null if the problem stays the same when its cause changes
   */
  public record Id(Kind kind, String member, @Nullable Cause cause) {}

  /**
   * What clients have lost.
   *
   * @param members the members through which requests failed; empty in an outage
   * @param time the length of the outage, or the time with failures in the last minute
   */
  public record Loss(List<String> members, Duration time) {}
}
