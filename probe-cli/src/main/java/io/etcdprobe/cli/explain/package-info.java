/** The options and input sources of {@code etcd-probe explain}. */
@NullMarked
package io.etcdprobe.cli.explain;

import org.jspecify.annotations.NullMarked;
