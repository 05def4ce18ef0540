/**
 * Compares the forecasts of the {@code disk} command with the late heartbeats and leadership losses
 * of real clusters, on disks with a known distribution of stalls.
 */
@NullMarked
package io.etcdprobe.examples.bench.forecast;

import org.jspecify.annotations.NullMarked;
