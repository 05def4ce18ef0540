package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.limit.Status;
import java.util.List;

/** The outcome of a look at a cluster. */
public enum WatchStatus implements Keyed {
  /** No finding above info. */
  OK,
  /** At least one warning. */
  WARNING,
  /** At least one critical finding. */
  CRITICAL,
  /** No member answers, or none answers over gRPC and nothing was found. */
  UNKNOWN;

  /** The same as the result of a check. */
  public static WatchStatus of(Status status) {
    return switch (status) {
      case OK -> OK;
      case WARNING -> WARNING;
      case CRITICAL -> CRITICAL;
      case UNKNOWN -> UNKNOWN;
    };
  }

  /** What follows from findings alone: {@link #OK} if there is nothing to act on. */
  public static WatchStatus of(List<Finding> findings) {
    WatchStatus status = OK;
    for (Finding finding : findings) {
      WatchStatus ofFinding =
          switch (finding.severity()) {
            case INFO -> OK;
            case WARNING -> WARNING;
            case CRITICAL -> CRITICAL;
          };
      status = ofFinding.compareTo(status) > 0 ? ofFinding : status;
    }
    return status;
  }
}
