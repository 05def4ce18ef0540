/** Clients that send requests to one etcd member over gRPC or HTTP and parse the responses. */
@NullMarked
package io.etcdprobe.watch.client;

import org.jspecify.annotations.NullMarked;
