package io.etcdprobe.core.attribution.host;

import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.WatchReport;
import java.util.Comparator;

/**
 * Copies the contributors from a sidecar's findings to the findings of a remote watch, which cannot
 * see the member's processes.
 */
public final class SidecarUsers {
  private SidecarUsers() {}

  /**
   * Returns whether a finding is about disk, CPU or memory load, for which the member's sidecar may
   * know the contributors.
   */
  public static boolean mayKnow(Finding finding) {
    return Resource.of(finding) != null;
  }

  /**
   * Returns the finding with the sidecar's contributors for the same resource, or unchanged if the
   * sidecar has no information. A sidecar finding with the same cause is preferred.
   *
   * @param latest a current report from the member's sidecar
   */
  public static Finding complete(Finding finding, WatchReport latest) {
    Resource resource = Resource.of(finding);
    return latest.findings().stream()
        .filter(other -> resource != null && Resource.of(other) == resource)
        .filter(other -> other.member().equals(finding.member()))
        .filter(other -> !UsageText.sentence(other).isEmpty())
        .min(
            Comparator.comparing((Finding other) -> other.cause() != finding.cause())
                .thenComparing(other -> other.contributors().isEmpty()))
        .map(best -> FindingUsers.with(finding, UsageText.sentence(best), best.contributors()))
        .orElse(finding);
  }
}
