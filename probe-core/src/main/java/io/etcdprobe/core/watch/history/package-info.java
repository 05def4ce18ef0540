/** The recent latencies and statuses of a cluster, for charts. */
@NullMarked
package io.etcdprobe.core.watch.history;

import org.jspecify.annotations.NullMarked;
