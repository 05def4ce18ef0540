package io.etcdprobe.watch.client.http;

import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.member.Certificate;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.access.HostResolver;
import io.etcdprobe.watch.client.access.NameService;
import io.etcdprobe.watch.client.parse.SourceException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509TrustManager;

/**
 * Reads the server certificate from a member's client URL or peer URL. It performs a TLS handshake
 * and sends nothing afterward.
 *
 * <p>The certificate is not verified, because it may have expired, and peers may have their own CA.
 * The probe presents its client certificate. If the peer port rejects the client certificate, etcd
 * logs one rejected connection. The probe has already received the server certificate by then.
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
    Recorder recorder = new Recorder();
    String failure = "it sent no certificate";
    try {
      for (InetSocketAddress address : new HostResolver(url, names).addresses(timeout.toNanos())) {
        try {
          handshake(url, address, recorder);
        } catch (IOException failed) {
          failure = OneLine.brief(String.valueOf(failed.getMessage()));
        }
        if (!recorder.chain.isEmpty()) {
          return credentials.identity().path(recorder.chain);
        }
      }
    } catch (UnknownHostException | TimeoutException unresolved) {
      failure = "the name does not resolve";
    }
    throw new SourceException(Kind.TLS, location + ": " + failure);
  }

  private void handshake(ClientUrl url, InetSocketAddress address, Recorder recorder)
      throws IOException {
    try (Socket socket = new Socket()) {
      int millis = Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
      socket.connect(address, millis);
      socket.setSoTimeout(millis);
      try (SSLSocket tls =
          (SSLSocket)
              credentials
                  .identity()
                  .context(recorder)
                  .getSocketFactory()
                  .createSocket(socket, url.host(), url.port(), true)) {
        tls.startHandshake();
      }
    }
  }

  /** Accepts any server and records its certificate chain. */
  private static final class Recorder implements X509TrustManager {

    List<X509Certificate> chain = List.of();

    @Override
    public void checkServerTrusted(X509Certificate[] presented, String authType) {
      chain = List.of(presented);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] presented, String authType)
        throws CertificateException {
      throw new CertificateException("not a server");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
