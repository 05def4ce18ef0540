/**
 * Soft and hard limits, the status of a value compared with them, and the ranking of such scales.
 */
@NullMarked
package io.etcdprobe.core.common.limit;

import org.jspecify.annotations.NullMarked;
