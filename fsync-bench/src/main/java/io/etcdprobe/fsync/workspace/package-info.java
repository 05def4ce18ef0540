/**
 * Creates and removes the temporary directory of a measurement.
 *
 * <p>A {@link io.etcdprobe.fsync.workspace.Workspace} is a new directory {@code
 * .etcd-probe-PID-RANDOM} in the measured directory. All files are created exclusively inside it
 * and are removed with it on every exit path. Only a killed run leaves its workspace behind. The
 * next run finds that workspace by name, verifies that it is not locked, and removes only files
 * with known workspace file names.
 */
@NullMarked
package io.etcdprobe.fsync.workspace;

import org.jspecify.annotations.NullMarked;
