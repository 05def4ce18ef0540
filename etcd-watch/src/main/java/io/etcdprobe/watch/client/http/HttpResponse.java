package io.etcdprobe.watch.client.http;

import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Represents an HTTP response whose status line and headers have been read.
 *
 * @param status the HTTP status code
 * @param location the redirect target, or null
 * @param date the Date header, which comes from the member's clock, or null
 * @param keptAlive whether the connection stays open for the next request
 * @param body the response body
 */
record HttpResponse(
    int status,
    @Nullable String location,
    @Nullable String date,
    boolean keptAlive,
    ResponseBody body) {

  /**
   * Returns the time of the response by the member's clock, in seconds since the epoch, or empty if
   * it is unknown.
   */
  OptionalLong serverSeconds() {
    return date == null ? OptionalLong.empty() : HttpDate.seconds(date);
  }
}
