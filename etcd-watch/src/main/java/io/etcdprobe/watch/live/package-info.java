/** Polls running clusters and passes the readings to the rules. */
@NullMarked
package io.etcdprobe.watch.live;

import org.jspecify.annotations.NullMarked;
