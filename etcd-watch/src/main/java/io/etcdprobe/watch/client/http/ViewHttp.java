package io.etcdprobe.watch.client.http;

import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.parse.SourceException;
import java.net.URI;
import java.time.Duration;

/**
 * Sends requests to another sidecar over a persistent connection, with mutual TLS if it is https.
 */
public final class ViewHttp implements AutoCloseable {

  /** The size limit of a response. A full view has up to 800 kB. */
  public static final int MAX_BYTES = 1 << 20;

  /** A complete response. */
  public static final class Reply {
    private final int status;
    private final byte[] body;

    private Reply(int status, byte[] body) {
      this.status = status;
      this.body = body;
    }

    public int status() {
      return status;
    }

    /** Returns the body without copying it. */
    public byte[] body() {
      return body;
    }
  }

  private final MemberHttp http;

  /**
   * Creates a client without connecting yet.
   *
   * @param timeout the total timeout of each request
   */
  public ViewHttp(Credentials credentials, ClientUrl address, Duration timeout) {
    http =
        new MemberHttp(
            () -> credentials.identity().forSidecars(), URI.create(address.toString()), timeout);
  }

  /**
   * Sends one request, and returns the response whatever its status is.
   *
   * @throws SourceException if the response is incomplete, late or too large
   */
  public Reply get(String pathAndQuery) throws SourceException, InterruptedException {
    return http.get(
        pathAndQuery,
        response -> {
          byte[] body = response.body().readNBytes(MAX_BYTES + 1);
          if (body.length > MAX_BYTES) {
            throw new SourceException(Kind.TOO_LARGE, "the response is larger than 1 MiB");
          }
          return new Reply(response.status(), body);
        });
  }

  @Override
  public void close() {
    http.close();
  }
}
