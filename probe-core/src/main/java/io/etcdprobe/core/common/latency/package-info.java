/** Latency recorders, latency distributions and confidence intervals for quantiles. */
@NullMarked
package io.etcdprobe.core.common.latency;

import org.jspecify.annotations.NullMarked;
