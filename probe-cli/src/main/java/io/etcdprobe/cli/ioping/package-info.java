/** The getopt-style argument parsing and the output of {@code etcd-probe ioping}. */
@NullMarked
package io.etcdprobe.cli.ioping;

import org.jspecify.annotations.NullMarked;
