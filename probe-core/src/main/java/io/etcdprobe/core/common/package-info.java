/** Statistics, latency histograms, Raft timing and other code that all features share. */
@NullMarked
package io.etcdprobe.core.common;

import org.jspecify.annotations.NullMarked;
