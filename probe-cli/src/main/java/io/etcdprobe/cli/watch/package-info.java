/** Implements {@code etcd-probe watch}, including its options and its output. */
@NullMarked
package io.etcdprobe.cli.watch;

import org.jspecify.annotations.NullMarked;
