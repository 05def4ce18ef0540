/** Reads what a Prometheus kept of etcd: over its API, or from an answer that was saved. */
@NullMarked
package io.etcdprobe.watch.explain.metrics;

import org.jspecify.annotations.NullMarked;
