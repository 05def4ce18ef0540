package io.etcdprobe.watch.client.http;

import java.net.ProtocolException;
import java.util.Locale;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * An answer whose head has been read.
 *
 * @param status of HTTP
 * @param location where it redirects to, or null
 * @param date the answer's time by the member's clock, or null
 * @param keptAlive whether the connection stays open for the next request
 * @param body the body
 */
record HttpResponse(
    int status,
    @Nullable String location,
    @Nullable String date,
    boolean keptAlive,
    ResponseBody body) {

  /** Seconds since the epoch by the member's clock; empty if unknown. */
  OptionalLong serverSeconds() {
    return date == null ? OptionalLong.empty() : HttpDate.seconds(date);
  }

  /** A head whose lines come one by one. */
  static final class Head {

    private final int status;
    private @Nullable String location;
    private @Nullable String date;
    private boolean kept;
    private boolean chunked;
    private long length = ResponseBody.UNTIL_CLOSED;

    Head(int status) {
      this.status = status;
    }

    void keep(boolean wanted) {
      kept = wanted;
    }

    /**
     * @param name in lower case
     */
    void header(String name, String value) throws ProtocolException {
      switch (name) {
        case "location" -> location = value;
        case "date" -> date = value;
        case "connection" -> kept &= !value.toLowerCase(Locale.ROOT).contains("close");
        case "transfer-encoding" -> {
          if (!value.equalsIgnoreCase("chunked")) {
            throw new ProtocolException("an unknown encoding");
          }
          chunked = true;
        }
        case "content-length" -> length(value);
        default -> {}
      }
    }

    private void length(String value) throws ProtocolException {
      long number = NumberParser.number(value, 0, value.length(), 10);
      if (number < 0) {
        throw new ProtocolException("a length that is not a number");
      }
      if (length != ResponseBody.UNTIL_CLOSED && length != number) {
        throw new ProtocolException("two lengths");
      }
      length = number;
    }

    HttpResponse answer(SocketReader wire) {
      boolean bodiless = status / 100 == 1 || status == 204 || status == 304;
      ResponseBody body =
          chunked && !bodiless
              ? ResponseBody.chunked(wire)
              : ResponseBody.of(wire, bodiless ? 0 : length);
      return new HttpResponse(status, location, date, kept, body);
    }
  }
}
