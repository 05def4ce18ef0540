/**
 * The network path from one member to another: its records, its measurement and its checks.
 *
 * <p>A {@code Trace} holds the raw ticks of packets and messages. A {@link
 * io.etcdprobe.core.preflight.PathMeasurement} is computed from traces, and {@link
 * io.etcdprobe.core.preflight.PathJudge} makes {@link io.etcdprobe.core.preflight.PathCheck}s of
 * it. "Up" is the direction from the prober to the other member, "down" the opposite one.
 *
 * {@snippet :
 * PathMeasurement path = PathMeasurement.of(record, "a", "b", timing);
 * List<PathCheck> checks = new PathJudge(PathLimits.defaults(timing), timing).judge(path);
 * }
 */
@NullMarked
package io.etcdprobe.core.preflight;

import org.jspecify.annotations.NullMarked;
