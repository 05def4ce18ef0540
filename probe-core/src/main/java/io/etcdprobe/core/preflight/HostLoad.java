package io.etcdprobe.core.preflight;

import io.etcdprobe.core.common.json.MaybeUnknown;

/**
 * The load of a host during the measurement. Null means that it is unknown.
 *
 * <p>Here -1 stands for that, as the records of a probe go from host to host without null.
 *
 * @param stealShare processor time that the hypervisor gave to others, 0 to 1
 * @param cpuPressureShare time in which something waited for a processor (/proc/pressure/cpu), 0 to
 *     1
 * @param softnetDropped packets that the kernel dropped before any socket because its queue was
 *     full (/proc/net/softnet_stat)
 * @param softnetSqueezed how often the kernel deferred the processing of packets
 * @param conntrackUsed entries of the connection table
 * @param conntrackMost entries that it can hold
 * @param retransmits TCP segments that were sent again (/proc/net/snmp)
 * @param interfaceDropped packets that interfaces dropped, both ways
 * @param standstillNanos the prober's longest wake-up delay, nanoseconds
 * @param lateP99Nanos the same, exceeded by one in a hundred wakings
 */
public record HostLoad(
    @MaybeUnknown(-1) double stealShare,
    @MaybeUnknown(-1) double cpuPressureShare,
    @MaybeUnknown(-1) long softnetDropped,
    @MaybeUnknown(-1) long softnetSqueezed,
    @MaybeUnknown(-1) long conntrackUsed,
    @MaybeUnknown(-1) long conntrackMost,
    @MaybeUnknown(-1) long retransmits,
    @MaybeUnknown(-1) long interfaceDropped,
    long standstillNanos,
    long lateP99Nanos) {

  /** kube-prometheus warns of as much steal. */
  private static final double STEAL = 0.1;

  /** Ours: etcd's own threads would wait half of the time. */
  private static final double PRESSURE = 0.5;

  /** Nothing is known. */
  public static final HostLoad UNKNOWN = new HostLoad(-1, -1, -1, -1, -1, -1, -1, -1, 0, 0);

  /** Whether steal time is high. */
  public boolean highSteal() {
    return stealShare >= STEAL;
  }

  /** Whether CPU pressure is high. */
  public boolean highPressure() {
    return cpuPressureShare >= PRESSURE;
  }
}
