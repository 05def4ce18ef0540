package io.etcdprobe.core.preflight;

import io.etcdprobe.core.common.json.Derived;
import io.etcdprobe.core.common.json.MaybeUnknown;

/**
 * Whether a connection to one port reached the listener there.
 *
 * @param port its number
 * @param connectNanos from the first packet until the listener had proved itself, nanoseconds; null
 *     if it did not
 * @param failure why it did not; null if it did
 */
@Derived("reached")
public record PortCheck(int port, @MaybeUnknown long connectNanos, @MaybeUnknown String failure) {

  /** Whether the listener answered. */
  public boolean reached() {
    return failure.isEmpty();
  }
}
