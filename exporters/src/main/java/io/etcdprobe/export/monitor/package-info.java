/**
 * Formats results for monitoring systems that run a command and read one line of output. The line
 * has a status, a message and performance data, all taken from a {@link
 * io.etcdprobe.export.monitor.CheckResult}.
 */
@NullMarked
package io.etcdprobe.export.monitor;

import org.jspecify.annotations.NullMarked;
