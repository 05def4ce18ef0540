/**
 * The watch's clock, sleeping and delayed tasks. Tests replace the {@link
 * io.etcdprobe.watch.live.timer.SleepClock} by a scripted one.
 */
@NullMarked
package io.etcdprobe.watch.live.timer;

import org.jspecify.annotations.NullMarked;
