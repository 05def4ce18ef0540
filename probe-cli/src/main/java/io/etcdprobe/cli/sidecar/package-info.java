/**
 * Implements {@code etcd-probe sidecar}, the process that runs next to a member. {@link
 * io.etcdprobe.cli.sidecar.Sidecar} connects the local machine, the watched cluster and the
 * listener, and applies configuration changes at runtime.
 */
@NullMarked
package io.etcdprobe.cli.sidecar;

import org.jspecify.annotations.NullMarked;
