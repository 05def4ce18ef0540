/**
 * Scores the monitoring command under test by comparing its findings with the injected faults. The
 * code calls this command the "watchdog". The package has only pure functions, which need no clock
 * and no cluster.
 */
@NullMarked
package io.etcdprobe.lab.score;

import org.jspecify.annotations.NullMarked;
