/**
 * Several runs of {@code disk} against each other: which disk is better, by how much, and whether
 * the difference is more than chance.
 *
 * <p>{@link io.etcdprobe.core.disk.compare.DiskComparison} is the way in. It compares each pair of
 * runs by each {@link io.etcdprobe.core.disk.compare.ComparedQuantity}, and calls a difference real
 * only if the whole interval of the ratio is on one side of 1.
 */
@NullMarked
package io.etcdprobe.core.disk.compare;

import org.jspecify.annotations.NullMarked;
