package io.etcdprobe.watch.live.loop;

/**
 * Lets only every fourth request to a source through while other sources have the same data. One
 * thread uses it.
 */
final class RareRequest {

  private int passed;

  /**
   * Whether the request is due now.
   *
   * @param needed whether no other source has the data
   */
  boolean due(boolean needed) {
    passed = needed || passed + 1 >= WatchOptions.RARELY ? 0 : passed + 1;
    return passed == 0;
  }
}
