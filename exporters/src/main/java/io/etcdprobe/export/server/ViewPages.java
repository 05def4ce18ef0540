package io.etcdprobe.export.server;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import java.net.InetAddress;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.Callable;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/** Serves the port on which a sidecar shares its view with the other sidecars (decision 0096). */
public final class ViewPages implements RequestHandler.Site {

  /** What the port serves, and to whom. Its methods run on the client's thread, and may wait. */
  public interface Source {
    /** Returns the current context for mutual TLS. It is called for each connection. */
    SSLContext tls();

    /** Returns whether a client may start a TLS handshake now. */
    boolean affordsHandshake(InetAddress client) throws InterruptedException;

    /**
     * Responds to a GET request.
     *
     * @param local whether the client is on this machine
     * @param chain the client's certificates; empty without TLS
     */
    Reply respond(URI target, InetAddress client, boolean local, List<X509Certificate> chain)
        throws InterruptedException;
  }

  /**
   * A response.
   *
   * @param body a JSON document if the status is 200, and otherwise text
   */
  public record Reply(int status, String body) {}

  /** A cluster has at most six other sidecars, and each sends one request at a time. */
  private static final int EXCHANGES = 10;

  private final Source source;

  private ViewPages(Source source) {
    this.source = source;
  }

  /**
   * Opens the port.
   *
   * @param secure whether to use TLS, and to require a certificate from each client
   * @throws ListenException if the address cannot be used
   */
  public static HttpListener listen(ListenOptions options, boolean secure, Source source)
      throws ListenException {
    ServerLimits usual = HttpListener.limits();
    return HttpListener.start(
        options,
        WebConfigReloader.of(null),
        secure ? new MutualTls(source) : null,
        new ViewPages(source),
        new ServerLimits(
            Math.min(EXCHANGES, usual.exchanges()), usual.idle(), usual.answerBytes()));
  }

  @Override
  public Callable<WebResponse> answering(HttpExchange exchange, boolean known)
      throws InterruptedException {
    Reply reply =
        source.respond(
            exchange.getRequestURI(),
            exchange.getRemoteAddress().getAddress(),
            Clients.isLocal(exchange),
            Clients.chain(exchange));
    String type = reply.status() == SidecarPages.OK ? WebResponse.JSON : WebResponse.PLAIN;
    return () -> WebResponse.of(reply.status(), type, reply.body());
  }

  private static final class MutualTls extends HttpsConfigurator {
    private final Source source;

    MutualTls(Source source) {
      super(RotatingTls.of(source::tls));
      this.source = source;
    }

    /** An exception is the only way to make the JDK's server close the connection. */
    @Override
    public void configure(HttpsParameters parameters) {
      try {
        if (!source.affordsHandshake(parameters.getClientAddress().getAddress())) {
          throw new IllegalStateException("too many handshakes");
        }
      } catch (InterruptedException canceled) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("the handshake was canceled", canceled);
      }
      SSLParameters ssl = getSSLContext().getDefaultSSLParameters();
      ssl.setProtocols(new String[] {"TLSv1.3"});
      ssl.setNeedClientAuth(true);
      // Our client prefers the cipher that takes the least CPU time.
      ssl.setUseCipherSuitesOrder(false);
      parameters.setSSLParameters(ssl);
    }
  }
}
