package io.etcdprobe.core.watch.member;

import io.etcdprobe.core.common.timing.ElectionTiming;
import org.jspecify.annotations.Nullable;

/**
 * A member's start options, read on its machine.
 *
 * @param timing its timing, or null if unknown
 * @param unsafe whether it runs with {@code --unsafe-no-fsync}
 * @param walDir whether it runs with {@code --wal-dir}
 */
public record FlagsReading(@Nullable ElectionTiming timing, boolean unsafe, boolean walDir) {}
