/**
 * Measures the resources that one etcd-probe process needs to watch a thousand members, and
 * compares them with what Prometheus needs.
 */
@NullMarked
package io.etcdprobe.lab.bench.fleet;

import org.jspecify.annotations.NullMarked;
