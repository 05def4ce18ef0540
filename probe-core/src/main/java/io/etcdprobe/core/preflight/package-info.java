/**
 * Records, measures and checks the network link from one member to another.
 *
 * <p>A {@code Trace} holds the raw timestamps of packets and messages. A {@link
 * io.etcdprobe.core.preflight.PathMeasurement} is computed from traces, and {@link
 * io.etcdprobe.core.preflight.PathJudge} turns it into {@link
 * io.etcdprobe.core.preflight.PathCheck}s. "Up" is the direction from the probing member to the
 * other member, and "down" is the opposite direction.
 *
 * {@snippet :
 * PathMeasurement path = PathMeasurement.of(record, "a", "b", timing);
 * List<PathCheck> checks = new PathJudge(PathLimits.defaults(timing), timing).judge(path);
 * }
 */
@NullMarked
package io.etcdprobe.core.preflight;

import org.jspecify.annotations.NullMarked;
