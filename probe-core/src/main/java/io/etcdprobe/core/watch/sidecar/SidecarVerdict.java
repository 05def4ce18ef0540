package io.etcdprobe.core.watch.sidecar;

import io.etcdprobe.core.finding.WatchReport;

/**
 * A sidecar's latest report on its cluster, as read from its JSON.
 *
 * @param member etcd name of its local member, empty if unknown
 * @param watch its latest report
 */
public record SidecarVerdict(String member, WatchReport watch) {

  /**
   * The part of the report on the sidecar's local member. Its name is unknown until it has answered
   * once; if only one member is watched, it is that one.
   */
  public WatchReport local() {
    boolean only = member.isEmpty() && watch.members().size() == 1;
    return watch.of(only ? watch.members().getFirst().name() : member);
  }
}
