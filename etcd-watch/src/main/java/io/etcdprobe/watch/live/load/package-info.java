/** Measures the load of a running member, for {@code top}. */
@NullMarked
package io.etcdprobe.watch.live.load;

import org.jspecify.annotations.NullMarked;
