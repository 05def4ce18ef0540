/** Measures the resource usage of a sidecar: memory, CPU time, threads, writes and scrape cost. */
@NullMarked
package io.etcdprobe.lab.bench.footprint;

import org.jspecify.annotations.NullMarked;
