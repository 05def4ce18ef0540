/**
 * The responses of an etcd member, with their timestamps.
 *
 * <p>A failed request also has a result, with a {@link io.etcdprobe.core.member.ReadError}. Times
 * are nanoseconds on the probe's monotonic clock. The wall clock is used only for display.
 */
@NullMarked
package io.etcdprobe.core.member;

import org.jspecify.annotations.NullMarked;
