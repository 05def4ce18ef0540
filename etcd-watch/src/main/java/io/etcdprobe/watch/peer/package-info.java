/**
 * The exchange of views between the sidecars of a cluster (decision 0096). {@link
 * io.etcdprobe.watch.peer.PeerViews} fetches them, and {@link io.etcdprobe.watch.peer.ViewServer}
 * serves our own.
 */
@NullMarked
package io.etcdprobe.watch.peer;

import org.jspecify.annotations.NullMarked;
