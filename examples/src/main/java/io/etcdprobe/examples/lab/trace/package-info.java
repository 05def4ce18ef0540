/** The corpus of recorded traces: ground truth, expected findings and the scoreboard. */
@NullMarked
package io.etcdprobe.examples.lab.trace;

import org.jspecify.annotations.NullMarked;
