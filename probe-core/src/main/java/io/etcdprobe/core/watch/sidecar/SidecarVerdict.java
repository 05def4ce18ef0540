package io.etcdprobe.core.watch.sidecar;

import io.etcdprobe.core.finding.WatchReport;

/**
 * A sidecar's latest report on its cluster, as read from its JSON.
 *
 * @param member the etcd name of the sidecar's local member; empty if unknown
 * @param watch the sidecar's latest report
 */
public record SidecarVerdict(String member, WatchReport watch) {

  /**
   * Returns the part of the report about the sidecar's local member. The member's name is unknown
   * until it has responded once. Until then, the only watched member is used, if there is just one.
   */
  public WatchReport local() {
    boolean only = member.isEmpty() && watch.members().size() == 1;
    return watch.of(only ? watch.members().getFirst().name() : member);
  }
}
