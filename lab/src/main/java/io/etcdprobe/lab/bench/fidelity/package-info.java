/** Compares the probe's fdatasync latency with etcd's, as measured by a kernel trace. */
@NullMarked
package io.etcdprobe.lab.bench.fidelity;

import org.jspecify.annotations.NullMarked;
