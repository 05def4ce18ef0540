/**
 * Decides when to move the leadership away from an unhealthy member. This package reads no clock
 * and does no I/O.
 */
@NullMarked
package io.etcdprobe.core.watch.protect;

import org.jspecify.annotations.NullMarked;
