/** Reproduces the system calls of etcd's WAL and of bbolt. */
@NullMarked
package io.etcdprobe.fsync.pattern;

import org.jspecify.annotations.NullMarked;
