/**
 * Measures the overhead of Java by comparing the measurement loop with a C loop that makes the same
 * system calls.
 */
@NullMarked
package io.etcdprobe.lab.bench.cloop;

import org.jspecify.annotations.NullMarked;
