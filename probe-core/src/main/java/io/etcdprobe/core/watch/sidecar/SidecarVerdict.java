package io.etcdprobe.core.watch.sidecar;

import io.etcdprobe.core.finding.WatchReport;

/**
 * A sidecar's latest report on its cluster, as read from its JSON.
 *
 * @param member the etcd name of the sidecar's local member; empty if it is unknown or the cluster
 *     is remote
 * @param watch the sidecar's latest report
 */
public record SidecarVerdict(String member, WatchReport watch) {

  /**
   * Returns the part of the report that describes the sidecar's local member. That member's name is
   * unknown until its first response. Until then, if only one member is watched, it is assumed to
   * be the local member.
   */
  public WatchReport local() {
    boolean only = member.isEmpty() && watch.members().size() == 1;
    return watch.of(only ? watch.members().getFirst().name() : member);
  }
}
