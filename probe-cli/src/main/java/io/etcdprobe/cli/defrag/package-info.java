/** Implements {@code etcd-probe defrag}, which shrinks the databases and clears NOSPACE. */
@NullMarked
package io.etcdprobe.cli.defrag;

import org.jspecify.annotations.NullMarked;
