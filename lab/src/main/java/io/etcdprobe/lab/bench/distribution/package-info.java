/** Measures the size of the release packages and the startup time of the program. */
@NullMarked
package io.etcdprobe.lab.bench.distribution;

import org.jspecify.annotations.NullMarked;
