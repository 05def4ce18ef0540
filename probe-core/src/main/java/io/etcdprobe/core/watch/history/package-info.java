/**
 * A sidecar's history: a week of intervals, and the periods and findings of each problem (decision
 * 0062).
 */
@NullMarked
package io.etcdprobe.core.watch.history;

import org.jspecify.annotations.NullMarked;
