/**
 * A sidecar's history: a week of intervals, the periods and findings of each problem, and the
 * members at risk (decision 0062).
 */
@NullMarked
package io.etcdprobe.core.watch.history;

import org.jspecify.annotations.NullMarked;
