/** Latencies: recorders, distributions and the confidence of quantiles. */
@NullMarked
package io.etcdprobe.core.common.latency;

import org.jspecify.annotations.NullMarked;
