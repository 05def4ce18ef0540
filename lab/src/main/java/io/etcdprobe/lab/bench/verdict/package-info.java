/**
 * Measures how often the {@code disk} command gives a wrong verdict (pass or fail), and how long it
 * takes to decide.
 */
@NullMarked
package io.etcdprobe.lab.bench.verdict;

import org.jspecify.annotations.NullMarked;
