/**
 * Forecasts how the stalls of a disk affect a cluster whose leader uses it. The forecast gives late
 * heartbeats, leadership losses and time without writes per day, each with a confidence interval,
 * and the timing that the disk needs. {@link io.etcdprobe.core.disk.forecast.StallForecaster}
 * computes it from a {@link io.etcdprobe.core.disk.forecast.StallHistory}.
 */
@NullMarked
package io.etcdprobe.core.disk.forecast;

import org.jspecify.annotations.NullMarked;
