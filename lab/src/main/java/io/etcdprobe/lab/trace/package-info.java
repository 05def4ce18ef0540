/**
 * Manages the traces, which are recordings of monitoring data. Each trace comes with a description
 * of the real faults and a list of expected findings. This package also generates the scoreboard, a
 * page that shows how well the faults were detected.
 */
@NullMarked
package io.etcdprobe.lab.trace;

import org.jspecify.annotations.NullMarked;
