/** Reads the input of {@code explain}: logs, metrics dumps and Prometheus servers. */
@NullMarked
package io.etcdprobe.watch.explain;

import org.jspecify.annotations.NullMarked;
