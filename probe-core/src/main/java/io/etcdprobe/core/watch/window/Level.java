package io.etcdprobe.core.watch.window;

/** How much of something was in use at one moment. */
public interface Level {

  /** Returns the monotonic time of the reading. */
  long nanos();

  /** Returns the amount, in any unit. */
  double used();
}
