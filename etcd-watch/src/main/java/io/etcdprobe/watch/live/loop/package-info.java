/**
 * Implements the watch loop. Samplers poll each member and record the results, which are then
 * evaluated to produce a report.
 */
@NullMarked
package io.etcdprobe.watch.live.loop;

import org.jspecify.annotations.NullMarked;
