package io.etcdprobe.core.preflight;

import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * An immutable list of timestamps in nanoseconds, one per message. A value of 0 means that the
 * event did not happen.
 */
public final class Ticks {

  /** The empty list. */
  public static final Ticks NONE = new Ticks(new long[0]);

  private final long[] nanos;

  private Ticks(long[] nanos) {
    this.nanos = nanos;
  }

  /** Creates a list from a copy of the timestamps. */
  public static Ticks of(long... nanos) {
    return new Ticks(nanos.clone());
  }

  /** Returns the number of timestamps, including the missing ones. */
  public int size() {
    return nanos.length;
  }

  /** Returns the timestamp of message {@code k}, or 0 if it is missing. */
  public long at(int k) {
    return nanos[k];
  }

  /** Returns whether message {@code k} has a timestamp, which means that the event happened. */
  public boolean isPresent(int k) {
    return nanos[k] > 0;
  }

  /** Returns the timestamps that are present, in message order. */
  public LongStream all() {
    return Arrays.stream(nanos).filter(tick -> tick > 0);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Ticks ticks && Arrays.equals(nanos, ticks.nanos);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(nanos);
  }

  @Override
  public String toString() {
    return nanos.length + " ticks";
  }
}
