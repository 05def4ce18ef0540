package io.etcdprobe.watch.client.parse;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.member.HealthReading;
import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.watch.client.parse.JsonSource.UnexpectedException;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Parses the JSON response of {@code /health}. */
public final class HealthParser {

  /** The response size limit. A real response has a few dozen bytes. */
  private static final int MAX_BYTES = 64 << 10;

  private HealthParser() {}

  /**
   * Parses a response such as {@code {"health":"true","reason":""}}. etcd 3.4 sends no reason.
   *
   * @param status the HTTP status, which is 200 if the member is healthy and 503 if not
   * @throws SourceException if the response is not from etcd
   * @throws IOException if reading the stream fails
   */
  public static HealthReading health(int status, InputStream body)
      throws SourceException, IOException {
    byte[] bytes = body.readNBytes(MAX_BYTES + 1);
    if (bytes.length > MAX_BYTES) {
      throw new SourceException(
          Kind.TOO_LARGE, "the health response is over 64 KiB, which is too large for etcd");
    }
    String health = null;
    String reason = "";
    try (JsonParser json = JsonSource.of(bytes, 0, bytes.length)) {
      json.nextToken();
      JsonSource.require(json, JsonToken.START_OBJECT);
      while (JsonSource.nextField(json)) {
        switch (json.currentName()) {
          case "health" -> health = JsonSource.string(json);
          case "reason" -> reason = JsonSource.string(json);
          default -> json.skipChildren();
        }
      }
    } catch (JsonProcessingException | UnexpectedException somethingElse) {
      throw notEtcd(somethingElse);
    }
    if (health == null) {
      throw notEtcd(null);
    }
    boolean healthy = status == 200 && health.equals("true");
    return new HealthReading(healthy, healthy ? "" : OneLine.brief(reason));
  }

  private static SourceException notEtcd(@Nullable Exception cause) {
    return new SourceException(
        Kind.NOT_ETCD, "the response is not from etcd's health check", cause);
  }
}
