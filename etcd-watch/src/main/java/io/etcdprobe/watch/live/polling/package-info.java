/**
 * When a member is polled: the interval of each source, the quiet periods in which requests are
 * fewer, and the limits that many clusters in one process share.
 */
@NullMarked
package io.etcdprobe.watch.live.polling;

import org.jspecify.annotations.NullMarked;
