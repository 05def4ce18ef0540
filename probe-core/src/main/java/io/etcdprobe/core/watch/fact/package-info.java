/**
 * Facts derived from the readings without a verdict, such as when the probe was delayed and when a
 * member was paused, starting or defragmenting. {@link io.etcdprobe.core.watch.fact.Facts} computes
 * them once per evaluation.
 */
@NullMarked
package io.etcdprobe.core.watch.fact;

import org.jspecify.annotations.NullMarked;
