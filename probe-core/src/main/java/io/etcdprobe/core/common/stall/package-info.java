/** Stalls: single interruptions of etcd's raft loop that are too long. */
@NullMarked
package io.etcdprobe.core.common.stall;

import org.jspecify.annotations.NullMarked;
