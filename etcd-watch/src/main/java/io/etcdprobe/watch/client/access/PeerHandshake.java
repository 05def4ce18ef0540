package io.etcdprobe.watch.client.access;

import io.etcdprobe.core.member.PeerCertificate;
import io.etcdprobe.watch.timer.Timer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509KeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Makes one TLS handshake with a peer port, without leaving a warning in etcd's log.
 *
 * <p>The probe has only a client certificate, and peers often have their own CA. etcd warns about a
 * TLS alert and about a certificate that it rejects. It logs a connection that just ends at level
 * debug (embed/config_logging.go, since 3.5.24 and 3.6.6). So if the handshake cannot succeed, this
 * class ends the connection before it has sent either. Not thread-safe.
 */
public final class PeerHandshake {

  private static final int DNS_NAME = 2;
  private static final int IP_ADDRESS = 7;

  private final Identity identity;
  private final NameService names;
  private final Socket socket;
  private final long deadline;
  private List<X509Certificate> presented = List.of();
  private boolean unwelcome;

  /**
   * Prepares a handshake.
   *
   * @param socket the connection to the peer port
   * @param timeout the time for looking up the names in the client certificate
   */
  public PeerHandshake(Credentials credentials, Socket socket, Duration timeout) {
    this.identity = credentials.identity();
    this.names = credentials.access().names();
    this.socket = socket;
    this.deadline = System.nanoTime() + timeout.toNanos();
  }

  /** Returns the server's certificates, even if the handshake failed later. Empty if none came. */
  public List<X509Certificate> presented() {
    return presented;
  }

  /**
   * Makes the handshake, and returns the encrypted connection.
   *
   * @param verify whether to verify the server's certificate. If false, send nothing afterward
   * @throws SSLHandshakeException if either side's certificate is not acceptable
   * @throws SocketTimeoutException if the whole handshake takes longer than the timeout
   */
  public SSLSocket handshake(ClientUrl url, boolean verify) throws IOException {
    X509ExtendedTrustManager trust = verify ? identity.trustManager() : new InsecureTrustManager();
    SSLSocket tls =
        (SSLSocket)
            Identity.context(new Keys(), new Trust(trust))
                .getSocketFactory()
                .createSocket(socket, url.host(), url.port(), true);
    SSLParameters parameters = tls.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    // A proxy may need a real host name to route the connection.
    if (url.numeric()) {
      parameters.setServerNames(List.of(new SNIHostName(PeerCertificate.PROBE_SERVER_NAME)));
    }
    tls.setSSLParameters(parameters);
    // The socket's own timeout is for each read, so it does not limit a server that is only slow.
    Future<?> expiry = Timer.after(deadline - System.nanoTime(), this::abort);
    try {
      tls.startHandshake();
      return tls;
    } catch (IOException failed) {
      if (unwelcome) {
        throw new SSLHandshakeException("the peer port accepts only members' certificates", failed);
      }
      throw deadline - System.nanoTime() > 0
          ? failed
          : new SocketTimeoutException("the TLS handshake timed out");
    } finally {
      expiry.cancel(false);
    }
  }

  private void abort() {
    try {
      socket.close();
    } catch (IOException closedAnyway) {
      return;
    }
  }

  /** Ends the connection, so that neither an alert nor a certificate can follow. */
  private void withdraw() {
    try {
      socket.shutdownOutput();
    } catch (IOException closedAnyway) {
      return;
    }
  }

  /** Returns whether the server lists the issuer of a certificate in the chain. */
  private static boolean isIssuedBy(X509Certificate[] chain, Principal @Nullable [] issuers) {
    return issuers == null
        || issuers.length == 0
        || Arrays.stream(chain)
            .anyMatch(each -> Arrays.asList(issuers).contains(each.getIssuerX500Principal()));
  }

  /**
   * Returns whether a certificate has no names, or one for this end of the connection. etcd demands
   * that on the peer port (transport/listener_tls.go, checkCertSAN).
   */
  private boolean coversLocalAddress(X509Certificate certificate) {
    try {
      Collection<List<?>> all = certificate.getSubjectAlternativeNames();
      List<String> addresses = values(all, IP_ADDRESS);
      List<String> hosts = values(all, DNS_NAME);
      return (addresses.isEmpty() && hosts.isEmpty())
          || addresses.stream()
              .map(InetAddress::ofLiteral)
              .anyMatch(socket.getLocalAddress()::equals)
          || hosts.stream().anyMatch(this::mayBeLocal);
    } catch (CertificateParsingException | IllegalArgumentException malformed) {
      return false;
    }
  }

  /** Returns the IP addresses and host names for which a certificate is valid. */
  public static List<String> names(X509Certificate certificate) {
    try {
      Collection<List<?>> all = certificate.getSubjectAlternativeNames();
      return Stream.concat(values(all, IP_ADDRESS).stream(), values(all, DNS_NAME).stream())
          .toList();
    } catch (CertificateParsingException malformed) {
      return List.of();
    }
  }

  private static List<String> values(@Nullable Collection<List<?>> all, Integer type) {
    return all == null
        ? List.of()
        : all.stream()
            .filter(name -> type.equals(name.get(0)))
            .map(name -> String.valueOf(name.get(1)))
            .toList();
  }

  private boolean mayBeLocal(String host) {
    if (host.startsWith("*.")) {
      // etcd compares a wildcard with a reverse lookup, whose result on that node is not known.
      return true;
    }
    try {
      long left = deadline - System.nanoTime();
      return left > 0
          && new HostResolver(new ClientUrl(true, host, socket.getPort()), names)
              .addresses(left).stream()
                  .map(InetSocketAddress::getAddress)
                  .anyMatch(socket.getLocalAddress()::equals);
    } catch (UnknownHostException | TimeoutException unresolved) {
      return false;
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Sends the client certificate only if the server will accept it. */
  private final class Keys implements X509KeyManager {

    private final @Nullable X509KeyManager own = identity.keyManager();

    @Override
    public @Nullable String chooseClientAlias(
        String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket secured) {
      X509Certificate[] chain = getCertificateChain("");
      unwelcome =
          unwelcome
              || chain == null
              || !isIssuedBy(chain, issuers)
              || !coversLocalAddress(chain[0]);
      if (own == null || unwelcome) {
        withdraw();
        return null;
      }
      return own.chooseClientAlias(keyTypes, issuers, secured);
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String alias) {
      return own == null ? null : own.getCertificateChain(alias);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
      return own == null ? null : own.getPrivateKey(alias);
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
      return null;
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
      return null;
    }

    @Override
    public @Nullable String chooseServerAlias(
        String keyType, Principal @Nullable [] issuers, @Nullable Socket secured) {
      return null;
    }
  }

  /** Records the server's certificates, and sends no alert if they are not trusted. */
  private final class Trust extends X509ExtendedTrustManager {

    private final X509ExtendedTrustManager trusted;

    Trust(X509ExtendedTrustManager trusted) {
      this.trusted = trusted;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket secured)
        throws CertificateException {
      presented = List.of(chain);
      try {
        trusted.checkServerTrusted(chain, authType, secured);
      } catch (CertificateException distrusted) {
        withdraw();
        throw distrusted;
      }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
        throws CertificateException {
      throw unused();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType)
        throws CertificateException {
      throw unused();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket secured)
        throws CertificateException {
      throw unused();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
        throws CertificateException {
      throw unused();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType)
        throws CertificateException {
      throw unused();
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return trusted.getAcceptedIssuers();
    }

    private static CertificateException unused() {
      return new CertificateException("only a server on a socket is checked");
    }
  }
}
