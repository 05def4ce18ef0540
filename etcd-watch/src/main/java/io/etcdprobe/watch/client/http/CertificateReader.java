package io.etcdprobe.watch.client.http;

import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.member.Certificate;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.access.HostResolver;
import io.etcdprobe.watch.client.access.NameService;
import io.etcdprobe.watch.client.access.PeerHandshake;
import io.etcdprobe.watch.client.parse.SourceException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;

/**
 * Reads the server certificate from a member's client URL or peer URL. It performs a TLS handshake
 * and sends nothing afterward.
 *
 * <p>The certificate is not verified, because it may have expired, and peers may have their own CA.
 */
public final class CertificateReader {

  private final Credentials credentials;
  private final Duration timeout;

  /**
   * Creates a certificate reader.
   *
   * @param timeout the timeout for each step: the name lookup, the connection and the handshake
   */
  public CertificateReader(Credentials credentials, Duration timeout) {
    this.credentials = credentials;
    this.timeout = timeout;
  }

  /**
   * Returns the server certificate of an https URL, followed by its chain of CAs. CAs that are not
   * known are left out.
   *
   * @throws SourceException if no certificate was received. The message starts with the URL.
   */
  public List<Certificate> read(String location) throws SourceException, InterruptedException {
    String unusable = ClientUrl.unusable(location);
    if (unusable != null) {
      throw new SourceException(Kind.OTHER, OneLine.of(location) + ": " + unusable);
    }
    ClientUrl url = ClientUrl.of(location);
    NameService names = credentials.access().names();
    ReadError refusal = names.refusal(url);
    if (refusal != null) {
      throw new SourceException(refusal.kind(), location + ": " + refusal.reason());
    }
    String failure = "it sent no certificate";
    try {
      for (InetSocketAddress address : new HostResolver(url, names).addresses(timeout.toNanos())) {
        try {
          List<X509Certificate> chain = handshake(url, address);
          if (!chain.isEmpty()) {
            return credentials.identity().path(chain);
          }
        } catch (IOException failed) {
          failure = OneLine.brief(String.valueOf(failed.getMessage()));
        }
      }
    } catch (UnknownHostException | TimeoutException unresolved) {
      failure = "the name does not resolve";
    }
    throw new SourceException(Kind.TLS, location + ": " + failure);
  }

  private List<X509Certificate> handshake(ClientUrl url, InetSocketAddress address)
      throws IOException {
    try (Socket socket = new Socket()) {
      int millis = Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
      socket.connect(address, millis);
      socket.setSoTimeout(millis);
      PeerHandshake tls = new PeerHandshake(credentials, socket, timeout);
      try {
        tls.handshake(url, false).close();
      } catch (IOException failed) {
        if (tls.presented().isEmpty()) {
          throw failed;
        }
      }
      return tls.presented();
    }
  }
}
