/**
 * The recent readings of a cluster, which are the only input of the rules. A trace records these
 * records, so renaming a component changes the trace format.
 */
@NullMarked
package io.etcdprobe.core.watch.window;

import org.jspecify.annotations.NullMarked;
