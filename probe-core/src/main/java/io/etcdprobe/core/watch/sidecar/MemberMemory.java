package io.etcdprobe.core.watch.sidecar;

import io.etcdprobe.core.common.stall.WaitDetail;
import org.jspecify.annotations.Nullable;

/**
 * The memory of a member's process.
 *
 * @param limit its own limit that has the least room; null if it has none
 * @param limitBytes that limit, in bytes
 * @param heldBytes what counts toward it and cannot be reclaimed without swap, in bytes
 * @param swappedBytes how much of the process is in swap, in bytes
 * @param swap the unit to keep out of swap; null unless it is in swap and the node has room for all
 *     that is there. It has an owner if another cgroup may have no room
 */
public record MemberMemory(
    @Nullable WaitDetail limit,
    long limitBytes,
    long heldBytes,
    long swappedBytes,
    @Nullable WaitDetail swap) {}
