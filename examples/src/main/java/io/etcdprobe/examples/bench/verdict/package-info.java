/** Measures how often the verdicts of the {@code disk} command are wrong and how long they take. */
@NullMarked
package io.etcdprobe.examples.bench.verdict;

import org.jspecify.annotations.NullMarked;
