package io.etcdprobe.core.finding;

import org.jspecify.annotations.Nullable;

/**
 * The state of the local member's machine, over at most the last five minutes.
 *
 * @param cpus the number of CPUs
 * @param stealRatio the fraction of CPU time that the hypervisor took, 0 to 1; null if unknown
 * @param freeBytes the free space on etcd's volume, in bytes; null if unknown
 */
public record MachineReading(int cpus, @Nullable Double stealRatio, @Nullable Long freeBytes) {}
