package io.etcdprobe.watch.client.http;

import java.io.IOException;
import java.io.InputStream;
import java.util.OptionalLong;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Represents an HTTP response whose status line and headers have been read.
 *
 * @param status the HTTP status code
 * @param location the redirect target, or null
 * @param date the Date header, which comes from the member's clock, or null
 * @param keptAlive whether the connection stays open for the next request
 * @param gzipped whether the body is compressed
 * @param body the response body
 */
record HttpResponse(
    int status,
    @Nullable String location,
    @Nullable String date,
    boolean keptAlive,
    boolean gzipped,
    ResponseBody body) {

  /**
   * Returns the time of the response by the member's clock, in seconds since the epoch, or empty if
   * it is unknown.
   */
  OptionalLong serverSeconds() {
    return date == null ? OptionalLong.empty() : HttpDate.seconds(date);
  }

  /** Returns the decoded body. The caller closes it, and limits how much it reads. */
  InputStream content() throws IOException {
    return gzipped ? new GZIPInputStream(body, 4 << 10) : body;
  }
}
