/**
 * Manages the recorded traces with their ground truth and expected findings, and generates the
 * scoreboard.
 */
@NullMarked
package io.etcdprobe.examples.lab.trace;

import org.jspecify.annotations.NullMarked;
