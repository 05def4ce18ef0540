/**
 * Contains the code that all benchmarks share: arguments, ratios with confidence intervals, tables
 * and the host description.
 */
@NullMarked
package io.etcdprobe.lab.bench.figures;

import org.jspecify.annotations.NullMarked;
