/** Rules about membership, leadership and replication. */
@NullMarked
package io.etcdprobe.core.watch.rule.raft;

import org.jspecify.annotations.NullMarked;
