/** The fdatasyncs of the last day, as the heat map that pages show. */
@NullMarked
package io.etcdprobe.core.watch.heatmap;

import org.jspecify.annotations.NullMarked;
