/**
 * Disturbances of a measurement: pauses of this process, pauses of the host, and other users of the
 * device.
 */
@NullMarked
package io.etcdprobe.fsync.host.noise;

import org.jspecify.annotations.NullMarked;
