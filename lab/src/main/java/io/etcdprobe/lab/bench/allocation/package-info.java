/** Measures the memory allocation of the measuring thread, in bytes per operation. */
@NullMarked
package io.etcdprobe.lab.bench.allocation;

import org.jspecify.annotations.NullMarked;
