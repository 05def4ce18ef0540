/**
 * Provides what is needed to connect to members: client URLs, name resolution, and certificates,
 * keys and passwords that can be rotated. Also explains failed TLS handshakes.
 *
 * <p>This package opens no connections. It is used by {@link io.etcdprobe.watch.client.http} and
 * {@link io.etcdprobe.watch.client.grpc}.
 */
@NullMarked
package io.etcdprobe.watch.client.access;

import org.jspecify.annotations.NullMarked;
