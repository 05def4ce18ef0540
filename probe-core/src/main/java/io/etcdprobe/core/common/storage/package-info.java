/**
 * A directory's file system, the block devices under it, and what can be wrong with them (decision
 * 0083).
 */
@NullMarked
package io.etcdprobe.core.common.storage;

import org.jspecify.annotations.NullMarked;
