/**
 * The sidecar's readings of the local member's machine and of its own process. {@link
 * io.etcdprobe.core.watch.sidecar.SidecarReport} combines all of them for one moment.
 */
@NullMarked
package io.etcdprobe.core.watch.sidecar;

import org.jspecify.annotations.NullMarked;
