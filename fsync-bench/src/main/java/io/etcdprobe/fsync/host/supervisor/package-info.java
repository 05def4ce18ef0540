/** Asks the program that runs etcd why it stopped, and where its limits are set. */
@NullMarked
package io.etcdprobe.fsync.host.supervisor;

import org.jspecify.annotations.NullMarked;
