/** Ranks several {@code disk} runs by the verdicts and measurements that they already have. */
@NullMarked
package io.etcdprobe.core.disk.compare;

import org.jspecify.annotations.NullMarked;
