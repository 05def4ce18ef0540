/** Finds what fills a volume, and which processes use the CPUs, the memory or a port. */
@NullMarked
package io.etcdprobe.fsync.host.look;

import org.jspecify.annotations.NullMarked;
