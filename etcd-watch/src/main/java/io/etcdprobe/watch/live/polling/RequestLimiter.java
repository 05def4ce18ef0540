package io.etcdprobe.watch.live.polling;

import java.util.concurrent.Semaphore;

/**
 * Limits the number of concurrent requests. Members that did not answer last time have a separate
 * limit, so that hanging members do not delay others. Any thread may use it.
 */
public final class RequestLimiter {

  /** A request that waits for its answer. */
  public interface Request<T> {

    /** Makes the request. */
    T send() throws InterruptedException;
  }

  private final Semaphore answering;
  private final Semaphore silent;

  /**
   * @param most concurrent requests to members that answer, and as many to those that do not
   */
  RequestLimiter(int most) {
    answering = new Semaphore(most, true);
    silent = new Semaphore(most, true);
  }

  /** For a watch of one cluster. */
  static RequestLimiter unlimited() {
    return new RequestLimiter(Integer.MAX_VALUE);
  }

  /**
   * Makes the request as soon as the limit permits.
   *
   * @param answers whether the member answered last time
   */
  public <T> T send(boolean answers, Request<T> request) throws InterruptedException {
    Semaphore places = answers ? answering : silent;
    places.acquire();
    try {
      return request.send();
    } finally {
      places.release();
    }
  }
}
