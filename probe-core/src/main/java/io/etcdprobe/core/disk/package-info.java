/**
 * Describes and judges one disk measurement, including its target, its workload and other activity
 * on the host.
 *
 * <p>{@link io.etcdprobe.core.disk.DiskJudge} judges each {@link io.etcdprobe.core.disk.Bound} by
 * its confidence interval, never by the point estimate. If the samples are not enough to decide,
 * the result is inconclusive.
 */
@NullMarked
package io.etcdprobe.core.disk;

import org.jspecify.annotations.NullMarked;
