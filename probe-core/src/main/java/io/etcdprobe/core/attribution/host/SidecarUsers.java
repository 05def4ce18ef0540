package io.etcdprobe.core.attribution.host;

import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.WatchReport;
import java.util.Comparator;

/**
 * Copies the processes that a sidecar blames into the findings of an {@code etcd-probe watch} on
 * another machine. That command cannot see the processes on the member's machine.
 */
public final class SidecarUsers {
  private SidecarUsers() {}

  /**
   * Returns whether a finding is about disk, CPU or memory load. For such a finding, the member's
   * sidecar may know which processes caused the load.
   */
  public static boolean mayKnow(Finding finding) {
    return Resource.of(finding) != null;
  }

  /**
   * Adds the processes that the sidecar blames to a finding. They are copied from a sidecar finding
   * about the same resource, preferably one with the same cause. Returns the finding unchanged if
   * the sidecar has no such information.
   *
   * @param latest a current report from the member's sidecar
   */
  public static Finding complete(Finding finding, WatchReport latest) {
    Resource resource = Resource.of(finding);
    return latest.findings().stream()
        .filter(other -> resource != null && Resource.of(other) == resource)
        .filter(other -> other.member().equals(finding.member()))
        .filter(other -> other.culprit() != null)
        .min(
            Comparator.comparing((Finding other) -> other.cause() != finding.cause())
                .thenComparing(other -> other.contributors().isEmpty()))
        .map(Finding::culprit)
        .map(culprit -> FindingUsers.with(finding, culprit, true))
        .orElse(finding);
  }
}
