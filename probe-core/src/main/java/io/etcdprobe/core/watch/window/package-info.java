/**
 * The input of the rules: each member's recent samples, and facts derived from them, such as
 * growth, medians, pauses, lengths of stalls and reachability.
 *
 * <p>A window is immutable. Facts for several rules belong here; thresholds and causes belong to
 * {@link io.etcdprobe.core.watch.rule}.
 */
@NullMarked
package io.etcdprobe.core.watch.window;

import org.jspecify.annotations.NullMarked;
