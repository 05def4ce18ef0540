/**
 * Detects what can disturb a measurement: pauses of this process, pauses of the host, and other
 * processes that use the device.
 */
@NullMarked
package io.etcdprobe.fsync.host.noise;

import org.jspecify.annotations.NullMarked;
