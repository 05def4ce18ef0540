/** Records the fdatasync latencies of the last 24 hours for the heat map shown on web pages. */
@NullMarked
package io.etcdprobe.core.watch.heatmap;

import org.jspecify.annotations.NullMarked;
