/**
 * Describes the logs and metrics that {@code explain} read. This includes which members and times
 * they cover, their counter totals, and the errors in them.
 */
@NullMarked
package io.etcdprobe.core.incident.evidence;

import org.jspecify.annotations.NullMarked;
