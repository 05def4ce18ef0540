/**
 * Access to members: client URLs and host names; certificates, keys and passwords, with their
 * rotation; and explanations of failed TLS handshakes.
 *
 * <p>Used by {@link io.etcdprobe.watch.client.http} and {@link io.etcdprobe.watch.client.grpc}. It
 * opens no connections.
 */
@NullMarked
package io.etcdprobe.watch.client.access;

import org.jspecify.annotations.NullMarked;
