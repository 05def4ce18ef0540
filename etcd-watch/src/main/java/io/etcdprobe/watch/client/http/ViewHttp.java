package io.etcdprobe.watch.client.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.core.watch.sidecar.PeerEndpoint;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.parse.SourceException;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

/**
 * Sends requests to another sidecar's listener over a persistent connection. The listener's TLS
 * certificate is not verified, because its CA is unknown. Signatures take its place (decision
 * 0096).
 */
public final class ViewHttp implements AutoCloseable {

  /** The size limit of a response. A full view has up to 800 kB. */
  public static final int MAX_BYTES = 1 << 20;

  /** A complete response. */
  public static final class Reply {
    private final int status;
    private final byte[] body;
    private final String signature;

    private Reply(int status, byte[] body, String signature) {
      this.status = status;
      this.body = body;
      this.signature = signature;
    }

    public int status() {
      return status;
    }

    /** Returns the body without copying it. */
    public byte[] body() {
      return body;
    }

    /** Returns the body as one line of text, if it is short enough for that. */
    public String line() {
      return body.length > 200 ? "" : new String(body, UTF_8).strip();
    }

    /** Returns the signature, or an empty string if there is none. */
    public String signature() {
      return signature;
    }
  }

  private final MemberHttp http;

  /**
   * Creates a client without connecting yet.
   *
   * @param timeout the total timeout of each request
   * @param signer returns a request's signature, or an empty string. It gets the public key of the
   *     listener's certificate in Base64, which is empty without TLS
   */
  public ViewHttp(
      Credentials credentials, ClientUrl address, Duration timeout, UnaryOperator<String> signer) {
    http =
        MemberHttp.withHeaders(
            () -> credentials.identity().forSidecars(),
            URI.create(address.toString()),
            timeout,
            presented -> {
              String signature = signer.apply(key(presented));
              return signature.isEmpty() ? "" : PeerEndpoint.SIGNATURE + ": " + signature + "\r\n";
            });
  }

  private static String key(List<X509Certificate> presented) {
    return presented.isEmpty()
        ? ""
        : Base64.getEncoder().encodeToString(presented.getFirst().getPublicKey().getEncoded());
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
          return new Reply(
              response.status(), body, Objects.requireNonNullElse(response.signature(), ""));
        });
  }

  @Override
  public void close() {
    http.close();
  }
}
