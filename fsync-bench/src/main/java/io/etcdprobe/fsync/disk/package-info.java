/**
 * Measures a disk. {@link io.etcdprobe.fsync.disk.DiskRun} opens the target, warms up, measures,
 * builds the report and cleans up.
 */
@NullMarked
package io.etcdprobe.fsync.disk;

import org.jspecify.annotations.NullMarked;
