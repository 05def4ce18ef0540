/** Implements the {@code etcd-probe top} command. */
@NullMarked
package io.etcdprobe.cli.top;

import org.jspecify.annotations.NullMarked;
