/**
 * The low-rate probe: about one durable write per second, for years, on the volume of a running
 * etcd member.
 *
 * {@snippet :
 * var options =
 *     new DiskProbeOptions(directory, Duration.ofSeconds(1), 0.5, 2300, ElectionTiming.DEFAULT);
 * try (DiskProbe probe = DiskProbe.start(options, sample -> ..., pauses)) {
 *   DiskProbeReport report = probe.report();  // whenever wanted; never waits for the disk
 * }
 * }
 *
 * <p>It writes one small file ({@link io.etcdprobe.fsync.pattern.wal.ProbeSegment}) in a directory
 * of its own that {@link io.etcdprobe.fsync.workspace} manages. {@link
 * io.etcdprobe.fsync.probe.SampleSchedule} sets when samples are due: an open-loop schedule with
 * random times, which becomes thinner while the disk is in trouble. Trouble with the file, the
 * directory or the volume is a state with a reason. It never ends the probe.
 */
@NullMarked
package io.etcdprobe.fsync.probe;

import org.jspecify.annotations.NullMarked;
