/**
 * Contains benchmarks that run against real disks, real etcd members and the tools that are in
 * common use.
 */
@NullMarked
package io.etcdprobe.lab.bench;

import org.jspecify.annotations.NullMarked;
