/**
 * Reads who uses the disk, the processors and the memory of this machine, from /proc and the
 * control groups. It writes nothing and starts no program.
 *
 * {@snippet :
 * UsageReader users = new UsageReader();
 * users.look(host, System.nanoTime(), false);
 * WatchReport completed = users.complete(report, "m1", System.nanoTime());
 * }
 */
@NullMarked
package io.etcdprobe.fsync.host.usage;

import org.jspecify.annotations.NullMarked;
