/** A cluster's timing, and the probability that a stall leads to an election. */
@NullMarked
package io.etcdprobe.core.common.timing;

import org.jspecify.annotations.NullMarked;
