/** The statistical methods for all confidence intervals and tests. Each method cites its source. */
@NullMarked
package io.etcdprobe.core.common.stat;

import org.jspecify.annotations.NullMarked;
