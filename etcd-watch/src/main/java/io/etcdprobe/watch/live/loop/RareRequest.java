package io.etcdprobe.watch.live.loop;

/**
 * Allows only every fourth request to a source while other sources provide the same data. This
 * class is not thread-safe.
 */
final class RareRequest {

  private int passed;

  /**
   * Returns whether the request should be sent this time.
   *
   * @param needed true if no other source provides the data
   */
  boolean due(boolean needed) {
    passed = needed || passed + 1 >= WatchOptions.RARELY ? 0 : passed + 1;
    return passed == 0;
  }
}
