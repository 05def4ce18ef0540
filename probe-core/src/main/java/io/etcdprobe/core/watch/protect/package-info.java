/** Decides when to move the leadership away from a sick member. No clock and no I/O. */
@NullMarked
package io.etcdprobe.core.watch.protect;

import org.jspecify.annotations.NullMarked;
