/** Test utilities shared by all modules, the lab and the benchmarks. */
@NullMarked
package io.etcdprobe.testing;

import org.jspecify.annotations.NullMarked;
