package io.etcdprobe.core.member;

import io.etcdprobe.core.common.timing.ElectionTiming;
import org.jspecify.annotations.Nullable;

/**
 * A member's command-line flags, read on its machine.
 *
 * @param timing the heartbeat interval and election timeout, or null if unknown
 * @param unsafe whether the member runs with {@code --unsafe-no-fsync}
 * @param walDir whether the member runs with {@code --wal-dir}
 * @param name the value of {@code --name}, or null if it is not set
 * @param autoCompacts whether {@code --auto-compaction-retention} is set
 */
public record FlagsReading(
    @Nullable ElectionTiming timing,
    boolean unsafe,
    boolean walDir,
    @Nullable String name,
    boolean autoCompacts) {}
