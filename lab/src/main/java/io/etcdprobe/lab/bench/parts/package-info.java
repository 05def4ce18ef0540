/** Runs the programs that benchmarks use: etcd clients, the probe, a sidecar, fio and tracefs. */
@NullMarked
package io.etcdprobe.lab.bench.parts;

import org.jspecify.annotations.NullMarked;
