package io.etcdprobe.export.server;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsExchange;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;

/** Says who has sent a request. */
final class Clients {

  private static final InetAddress LOCALHOST = InetAddress.ofLiteral("127.0.0.1");

  private Clients() {}

  /**
   * Returns whether the client is on this machine. The kernel then uses the destination as the
   * source, or 127.0.0.1. Other loopback addresses don't count, because a service mesh passes
   * remote connections on from one.
   */
  static boolean isLocal(HttpExchange exchange) {
    InetAddress client = exchange.getRemoteAddress().getAddress();
    return client.equals(LOCALHOST) || client.equals(exchange.getLocalAddress().getAddress());
  }

  /** Returns the client's certificates, or an empty list if it has sent none. */
  static List<X509Certificate> chain(HttpExchange exchange) {
    try {
      return exchange instanceof HttpsExchange secure
          ? Stream.of(secure.getSSLSession().getPeerCertificates())
              .map(X509Certificate.class::cast)
              .toList()
          : List.of();
    } catch (SSLPeerUnverifiedException none) {
      return List.of();
    }
  }
}
