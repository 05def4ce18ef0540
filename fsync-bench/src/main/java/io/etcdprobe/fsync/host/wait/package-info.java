/**
 * Finds out what a process waits for, by sampling its threads in /proc. It never attaches to the
 * process or stops it, and it opens no file on the process's volumes.
 *
 * <p>The state and the run delay of a thread need only a view of the process. Its system call, file
 * and wait channel need the same user or {@code CAP_SYS_PTRACE}. Without them, waits for the disk
 * and for the log get no reason.
 */
@NullMarked
package io.etcdprobe.fsync.host.wait;

import org.jspecify.annotations.NullMarked;
