/** Samples etcd members over gRPC and HTTP, and runs the loop that monitors them. */
@NullMarked
package io.etcdprobe.watch;

import org.jspecify.annotations.NullMarked;
