/** Counts voters. No other package computes a majority. */
@NullMarked
package io.etcdprobe.core.common.quorum;

import org.jspecify.annotations.NullMarked;
