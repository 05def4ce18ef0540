/** Stalls, which are individual long interruptions of etcd's Raft loop. */
@NullMarked
package io.etcdprobe.core.common.stall;

import org.jspecify.annotations.NullMarked;
