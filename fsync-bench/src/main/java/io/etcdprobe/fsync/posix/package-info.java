/** Uses java.lang.foreign to make system calls that java.nio does not offer. */
@NullMarked
package io.etcdprobe.fsync.posix;

import org.jspecify.annotations.NullMarked;
