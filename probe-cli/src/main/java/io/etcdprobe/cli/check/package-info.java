/** Implements the {@code etcd-probe check} command. */
@NullMarked
package io.etcdprobe.cli.check;

import org.jspecify.annotations.NullMarked;
