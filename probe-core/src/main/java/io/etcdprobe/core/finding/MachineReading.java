package io.etcdprobe.core.finding;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.etcdprobe.core.common.storage.StorageStack;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of the local member's machine, over at most the last five minutes.
 *
 * @param cpus the number of CPUs
 * @param stealRatio the fraction of CPU time that the hypervisor took, 0 to 1; null if unknown
 * @param freeBytes the free space on etcd's volume, in bytes; null if unknown
 * @param stacks the layers under etcd's WAL and database, with their activity in the last 10s
 */
public record MachineReading(
    int cpus,
    @Nullable Double stealRatio,
    @Nullable Long freeBytes,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<StorageStack> stacks) {}
