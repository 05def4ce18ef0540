/**
 * Compares several {@code disk} runs to show which disk is better, by how much, and whether the
 * difference is statistically significant.
 *
 * <p>{@link io.etcdprobe.core.disk.compare.DiskComparison} is the entry point. It compares each
 * pair of runs by each {@link io.etcdprobe.core.disk.compare.ComparedQuantity}. A difference is
 * significant only if the whole confidence interval of the ratio is on one side of 1.
 */
@NullMarked
package io.etcdprobe.core.disk.compare;

import org.jspecify.annotations.NullMarked;
