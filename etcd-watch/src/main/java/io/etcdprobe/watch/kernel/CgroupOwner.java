package io.etcdprobe.watch.kernel;

import io.etcdprobe.core.common.installation.Installation;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Names the unit or the type of pod that a process runs in. That tells this node's member from
 * another etcd, such as an application's pod.
 */
public final class CgroupOwner {
  private static final String STATIC_POD = "a static pod";

  /** The kubelet gives a static pod a hash as its UID. The UID of any other pod has separators. */
  private static final Pattern POD = Pattern.compile("kubepods.*?[/-]pod[0-9a-f]{8}([0-9a-f_-])");

  private static final Pattern UNIT = Pattern.compile("[^/]+\\.service(?=/|$)");

  private CgroupOwner() {}

  /** Returns the owner of a member's process, or empty if its installation does not tell. */
  public static Optional<String> of(Installation installation) {
    return switch (installation.kind()) {
      case SYSTEMD -> Optional.of(installation.service().text() + ".service");
      case K3S -> Optional.of("k3s.service");
      case KUBEADM, RKE2 -> Optional.of(STATIC_POD);
      case DOCKER, POD, OTHER -> Optional.empty();
    };
  }

  /**
   * Returns the owner of a cgroup's path. It is empty for other containers, because a unit can run
   * its member in one.
   */
  public static Optional<String> of(String cgroup) {
    return POD.matcher(cgroup)
        .results()
        .map(pod -> "_-".contains(pod.group(1)) ? "a pod" : STATIC_POD)
        .findFirst()
        .or(() -> UNIT.matcher(cgroup).results().map(MatchResult::group).reduce((_, last) -> last));
  }
}
