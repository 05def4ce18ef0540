/**
 * Implements {@code etcd-probe can-stop}, which checks whether a member can safely be stopped now.
 */
@NullMarked
package io.etcdprobe.cli.canstop;

import org.jspecify.annotations.NullMarked;
