package io.etcdprobe.core.watch.sidecar;

import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.WatchReport;
import org.jspecify.annotations.Nullable;

/**
 * All results of a sidecar at one moment.
 *
 * @param version of etcd-probe
 * @param revision the revision it was built from
 * @param member etcd name of the local member, empty if unknown
 * @param timing the member's timing
 * @param watch the cluster, with the connections of the local member
 * @param probe the volume's latency
 * @param host the machine; null if it was not read yet or cannot be read
 * @param self this process
 * @param quiet whether polling is reduced because nothing unusual happened lately
 */
public record SidecarReport(
    String version,
    String revision,
    String member,
    MemberTiming timing,
    WatchReport watch,
    DiskProbeReport probe,
    @Nullable HostReading host,
    SelfReading self,
    boolean quiet) {}
