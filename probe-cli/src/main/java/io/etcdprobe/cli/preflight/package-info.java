/**
 * Implements {@code etcd-probe preflight}, which tests whether the network between nodes is good
 * enough for etcd.
 */
@NullMarked
package io.etcdprobe.cli.preflight;

import org.jspecify.annotations.NullMarked;
