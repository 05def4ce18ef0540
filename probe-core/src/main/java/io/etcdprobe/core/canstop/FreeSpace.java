package io.etcdprobe.core.canstop;

import org.jspecify.annotations.Nullable;

/**
 * The space that a member can still use. A volume that is read-only or out of inodes has none.
 *
 * @param dataBytes free bytes on the volume of its database; null if unknown
 * @param walBytes free bytes on the volume of its WAL; null if that is the volume of its database
 */
public record FreeSpace(@Nullable Long dataBytes, @Nullable Long walBytes) {}
