/**
 * Decides when members are polled. Contains the interval of each source, the quiet periods with
 * fewer requests, and the limits that many clusters share in one process.
 */
@NullMarked
package io.etcdprobe.watch.live.polling;

import org.jspecify.annotations.NullMarked;
