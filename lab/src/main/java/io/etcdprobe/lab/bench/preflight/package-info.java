/** Measures how long {@code preflight} takes on a healthy network. */
@NullMarked
package io.etcdprobe.lab.bench.preflight;

import org.jspecify.annotations.NullMarked;
