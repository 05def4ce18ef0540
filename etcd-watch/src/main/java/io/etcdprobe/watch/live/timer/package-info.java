/**
 * Provides the clock, sleeping and delayed tasks for the watch. Tests replace the {@link
 * io.etcdprobe.watch.live.timer.SleepClock} with a scripted clock.
 */
@NullMarked
package io.etcdprobe.watch.live.timer;

import org.jspecify.annotations.NullMarked;
