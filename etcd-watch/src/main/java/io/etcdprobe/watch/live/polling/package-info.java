/**
 * Decides when members are polled. This package defines the interval for each kind of request, and
 * slows down polling while nothing is unusual.
 */
@NullMarked
package io.etcdprobe.watch.live.polling;

import org.jspecify.annotations.NullMarked;
