/** Soft and hard limits, and the status of a value compared with them. */
@NullMarked
package io.etcdprobe.core.common.limit;

import org.jspecify.annotations.NullMarked;
