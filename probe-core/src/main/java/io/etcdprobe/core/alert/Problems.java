package io.etcdprobe.core.alert;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All that the alert rules need from one sidecar.
 *
 * @param clusterId the cluster ID in lowercase hexadecimal; empty if it has never been known
 * @param sinceCommit the time since a test request last proved a quorum; null if none ever did
 * @param open the problems, each with another {@link Problem#id}
 */
public record Problems(String clusterId, @Nullable Duration sinceCommit, List<Problem> open) {

  /** The state before the first report. */
  public static final Problems NONE = new Problems("", null, List.of());

  public Problems {
    open = List.copyOf(open);
  }
}
