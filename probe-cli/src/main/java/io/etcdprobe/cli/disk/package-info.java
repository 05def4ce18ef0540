/** The options and output handling of {@code etcd-probe disk}. */
@NullMarked
package io.etcdprobe.cli.disk;

import org.jspecify.annotations.NullMarked;
