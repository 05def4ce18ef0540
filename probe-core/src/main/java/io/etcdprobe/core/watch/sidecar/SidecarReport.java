package io.etcdprobe.core.watch.sidecar;

import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.WatchReport;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * All results of a sidecar at one moment.
 *
 * @param version the etcd-probe version
 * @param revision the source revision that etcd-probe was built from
 * @param member the etcd name of the local member; empty if it is unknown or the cluster is remote
 * @param timing the member's heartbeat interval and election timeout
 * @param watch the report on the cluster, including the local member's connections
 * @param probe the disk probe's report on the volume
 * @param host the machine's CPU, disk and volume statistics; null if they were not read yet or
 *     cannot be read
 * @param waitedNanos how long the local member has waited while its threads were sampled often, by
 *     reason; empty if its process has never been visible
 * @param self the resource usage of this process
 * @param quiet whether polling is reduced because nothing unusual happened recently
 */
public record SidecarReport(
    String version,
    String revision,
    String member,
    MemberTiming timing,
    WatchReport watch,
    DiskProbeReport probe,
    @Nullable HostReading host,
    Map<WaitReason, Long> waitedNanos,
    SelfReading self,
    boolean quiet) {}
