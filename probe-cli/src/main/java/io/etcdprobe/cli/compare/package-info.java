/**
 * Implements {@code etcd-probe compare}, which reports which disk is better and whether the
 * difference is significant.
 */
@NullMarked
package io.etcdprobe.cli.compare;

import org.jspecify.annotations.NullMarked;
