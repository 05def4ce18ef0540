package io.etcdprobe.watch.client.access;

import io.etcdprobe.core.common.pem.PemText;
import io.etcdprobe.core.member.Certificate;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509KeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Holds the parsed client certificate, its key and the trusted CAs. They come from the files that
 * an {@link Access} names. An identity is immutable, so a new one is created when the files change.
 */
public final class Identity {

  /** A placeholder with no certificate and no trusted CAs, so every TLS connection fails. */
  static final Identity NONE = new Identity();

  private static final String CERTIFICATE = "CERTIFICATE";

  private final @Nullable String serverName;
  private final boolean verifiesServer;
  private final @Nullable ClientKeyManager own;
  private final @Nullable Instant expiry;
  private final List<X509Certificate> authorities;
  private final List<Certificate> ownPath;

  // These fields are created on first use, because loading the JDK's trusted CAs takes a megabyte
  // of memory.
  private @Nullable X509ExtendedTrustManager trusted;
  private @Nullable SSLContext http;
  private @Nullable SSLContext sidecars;
  private @Nullable SslContext grpc;

  private Identity() {
    this.serverName = null;
    this.verifiesServer = true;
    this.own = null;
    this.expiry = null;
    this.authorities = List.of();
    this.ownPath = List.of();
  }

  private Identity(AccessFiles files, Access access, boolean allowExpired) throws AccessException {
    this.serverName = access.serverName();
    this.verifiesServer = access.verifiesServer();
    authorities =
        files.trustedCa() == null ? List.of() : certificates(new PemFile(files.trustedCa()));
    if (!authorities.isEmpty()) {
      trusted = trusting(store(authorities));
    }
    if (files.certificate() != null && files.key() != null) {
      X509Certificate[] chain = chain(new PemFile(files.certificate()), allowExpired);
      own = new ClientKeyManager(new PemFile(files.key()).key(chain[0]), chain);
      expiry = chain[0].getNotAfter().toInstant();
      ownPath = CertificatePaths.of(List.of(chain), authorities);
    } else {
      own = null;
      expiry = null;
      ownPath = List.of();
    }
  }

  /**
   * Parses the certificate, key and CA files.
   *
   * @param access specifies how to verify the members' certificates
   * @param allowExpired whether to load a client certificate that has expired
   * @throws AccessException if a file cannot be used. The message names the file and the reason.
   */
  static Identity of(AccessFiles files, Access access, boolean allowExpired)
      throws AccessException {
    return new Identity(files, access, allowExpired);
  }

  /** Returns the expiry time of the client certificate, or null if there is no certificate. */
  @Nullable Instant expiry() {
    return expiry;
  }

  /**
   * Returns the client certificate followed by its CAs. The list is empty if there is no client
   * certificate.
   */
  public List<Certificate> ownPath() {
    return ownPath;
  }

  /** Returns the first certificate in the list, followed by the chain of CAs that signed it. */
  public List<Certificate> path(List<X509Certificate> presented) {
    return CertificatePaths.of(presented, authorities);
  }

  /** Returns the TLS context for HTTP. */
  synchronized SSLContext http() {
    if (http == null) {
      http = makeHttp();
    }
    return http;
  }

  /**
   * Returns whether there is a client certificate, and CAs to check those of the other sidecars.
   * The JDK's public CAs never count, because anyone can get a certificate from them.
   */
  public boolean servesSidecars() {
    return own != null && !authorities.isEmpty();
  }

  /** Returns the TLS context for both ends of a connection between sidecars. */
  public synchronized SSLContext forSidecars() {
    if (sidecars == null) {
      sidecars = context(own, sidecarTrust());
    }
    return sidecars;
  }

  /** Returns whether a chain is a client certificate from our CAs that is valid now. */
  public boolean trustsSidecar(List<X509Certificate> chain) {
    try {
      sidecarTrust().checkClientTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
      return true;
    } catch (CertificateException | IllegalArgumentException untrusted) {
      return false;
    }
  }

  private SidecarTrustManager sidecarTrust() {
    return new SidecarTrustManager((authorities.isEmpty() ? NONE : this).trusted());
  }

  /** Returns the TLS context for gRPC, which negotiates HTTP/2 in the handshake. */
  public synchronized SslContext grpc() {
    if (grpc == null) {
      grpc = makeGrpc();
    }
    return grpc;
  }

  private SSLContext makeHttp() {
    return context(own, trustManager());
  }

  /** Returns what presents the client certificate, or null if there is none. */
  @Nullable X509KeyManager keyManager() {
    return own;
  }

  static SSLContext context(@Nullable KeyManager own, TrustManager trust) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(own == null ? null : new KeyManager[] {own}, new TrustManager[] {trust}, null);
      return context;
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("this Java runtime does not support TLS", impossible);
    }
  }

  private SslContext makeGrpc() {
    SslContextBuilder builder =
        GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
            .trustManager(trustManager());
    if (own != null) {
      builder.keyManager(own);
    }
    try {
      return builder.build();
    } catch (SSLException impossible) {
      throw new IllegalStateException(
          "this Java runtime does not support TLS with HTTP/2", impossible);
    }
  }

  X509ExtendedTrustManager trustManager() {
    return verifiesServer
        ? new NamedTrustManager(trusted(), serverName)
        : new InsecureTrustManager();
  }

  synchronized X509ExtendedTrustManager trusted() {
    if (trusted == null) {
      trusted = trusting(this == NONE ? store(List.of()) : null);
    }
    return trusted;
  }

  private static X509Certificate[] chain(PemFile pem, boolean allowExpired) throws AccessException {
    X509Certificate[] chain = certificates(pem).toArray(X509Certificate[]::new);
    try {
      chain[0].checkValidity();
    } catch (CertificateExpiredException expired) {
      if (!allowExpired) {
        throw pem.fault("expired at " + chain[0].getNotAfter().toInstant() + ". Renew it", expired);
      }
    } catch (CertificateNotYetValidException early) {
      throw pem.fault(
          "is not valid before "
              + chain[0].getNotBefore().toInstant()
              + ". Check this host's clock",
          early);
    }
    return chain;
  }

  /**
   * Creates a trust manager for the given CAs.
   *
   * @param store the CAs to trust, or null to use the JDK's trust store
   */
  private static X509ExtendedTrustManager trusting(@Nullable KeyStore store) {
    try {
      TrustManagerFactory factory =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init(store);
      for (TrustManager manager : factory.getTrustManagers()) {
        if (manager instanceof X509ExtendedTrustManager found) {
          return found;
        }
      }
      throw new IllegalStateException("this Java runtime cannot check certificates");
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("this Java runtime cannot check certificates", impossible);
    }
  }

  private static KeyStore store(List<X509Certificate> certificates) {
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      for (int i = 0; i < certificates.size(); i++) {
        store.setCertificateEntry("ca" + i, certificates.get(i));
      }
      return store;
    } catch (GeneralSecurityException | IOException impossible) {
      throw new IllegalStateException("this Java runtime cannot store certificates", impossible);
    }
  }

  private static List<X509Certificate> certificates(PemFile pem) throws AccessException {
    List<X509Certificate> certificates = new ArrayList<>();
    for (PemText.Block block : pem.blocks()) {
      if (block.label().endsWith(CERTIFICATE)) {
        certificates.add(certificate(pem, pem.decode(block)));
      }
    }
    if (certificates.isEmpty()) {
      throw pem.fault("contains no certificate");
    }
    return certificates;
  }

  private static X509Certificate certificate(PemFile pem, byte[] der) throws AccessException {
    try {
      return (X509Certificate)
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(der));
    } catch (CertificateException damaged) {
      throw pem.fault("contains an invalid certificate", damaged);
    }
  }
}
