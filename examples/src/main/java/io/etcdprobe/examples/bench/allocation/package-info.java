/** Measures the memory allocation of the measuring thread, in bytes per operation. */
@NullMarked
package io.etcdprobe.examples.bench.allocation;

import org.jspecify.annotations.NullMarked;
