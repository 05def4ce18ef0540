/**
 * Checks the forecasts of the {@code disk} command against real clusters. The clusters run on disks
 * with a known pattern of stalls, and their late heartbeats and leadership losses are counted.
 */
@NullMarked
package io.etcdprobe.lab.bench.forecast;

import org.jspecify.annotations.NullMarked;
