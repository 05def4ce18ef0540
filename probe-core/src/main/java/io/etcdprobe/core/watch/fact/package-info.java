/**
 * What the readings show, without a verdict: when the probe was late, and when a member was paused,
 * starting or defragmenting. {@link io.etcdprobe.core.watch.fact.Facts} computes these once per
 * evaluation.
 */
@NullMarked
package io.etcdprobe.core.watch.fact;

import org.jspecify.annotations.NullMarked;
