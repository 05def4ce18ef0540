package io.etcdprobe.watch.discovery;

import io.etcdprobe.core.common.pem.PemException;
import io.etcdprobe.core.common.pem.PemKey;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.look.CertificateFault;
import io.etcdprobe.core.look.CertificateFault.Kind;
import io.etcdprobe.core.member.CertificateChain;
import io.etcdprobe.core.member.CertificateChain.Use;
import io.etcdprobe.watch.client.access.CertificatePaths;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.start.StartSettings;
import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the CA and the client certificate for connecting to a member. The choice is based on the
 * member's startup options. Also lists the certificate files whose expiry matters to the member.
 */
final class MemberCertificates {

  /** The extended key usage for TLS clients (RFC 5280, 4.2.1.12). */
  private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";

  private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
  private static final String ANY_USAGE = "2.5.29.37.0";

  /** The longest certificate chain that Java's TLS accepts. */
  private static final int MAX_CHAIN = 10;

  /** The types of subject alternative names for DNS names and IP addresses. */
  private static final List<Integer> HOST_NAMES = List.of(2, 7);

  /**
   * The paths of a certificate file and its key file, as they appear in the member's own file
   * system.
   */
  record Pair(String certificate, String key) {}

  private final StartSettings settings;
  private final Function<String, @Nullable String> files;
  private final @Nullable String serverFile;
  private final List<X509Certificate> server;

  /**
   * Reads the member's server certificate.
   *
   * @param files a function that returns the content of a file. It returns null if reading the file
   *     fails or is not allowed
   */
  MemberCertificates(StartSettings settings, Function<String, @Nullable String> files) {
    this.settings = settings;
    this.files = files;
    String given = settings.value("cert-file");
    String data = settings.value("data-dir");
    // With --auto-tls, etcd writes a self-signed certificate (embed/config.go, ClientSelfCert).
    serverFile = given != null || data == null ? given : data + "/fixtures/client/cert.pem";
    server = read(serverFile);
  }

  /**
   * Returns the CA file to use for verifying the server certificate. Returns null if the system's
   * CAs must be used.
   */
  @Nullable String ca() {
    return Stream.of(
            settings.value("trusted-ca-file"), settings.value("peer-trusted-ca-file"), serverFile)
        .filter(file -> isSigned(server, read(file)))
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns whether the member requires client certificates, which is the case if it has a trusted
   * CA file.
   */
  boolean requiresClient() {
    return settings.value("trusted-ca-file") != null;
  }

  /**
   * Returns a client certificate that the member accepts, or null. A client certificate issued by
   * kubeadm or k3s is preferred to the member's own certificate. A valid certificate is preferred
   * to an expired one.
   */
  @Nullable Pair client() {
    String ca = settings.value("trusted-ca-file");
    if (ca == null) {
      return null;
    }
    List<Pair> pairs = new ArrayList<>();
    for (String name : List.of("healthcheck-client", "client")) {
      String file = directory(ca) + name;
      pairs.add(new Pair(file + ".crt", file + ".key"));
    }
    for (String prefix : List.of("client-", "", "peer-client-", "peer-")) {
      String certificate = settings.value(prefix + "cert-file");
      String key = settings.value(prefix + "key-file");
      if (certificate != null && key != null) {
        pairs.add(new Pair(certificate, key));
      }
    }
    List<X509Certificate> trusted = read(ca);
    return pairs.stream()
        .filter(pair -> isClient(read(pair.certificate), trusted) && files.apply(pair.key) != null)
        .min(Comparator.comparing(pair -> read(pair.certificate).stream().anyMatch(this::expired)))
        .orElse(null);
  }

  /**
   * Returns the member's server and peer certificates, and the client certificates that kubeadm,
   * k0s, k3s or RKE2 keep near its CA. The chains have no member name yet.
   */
  List<CertificateChain> chains() {
    List<CertificateChain> chains = new ArrayList<>();
    String ca = settings.value("trusted-ca-file");
    if (settings.urls("listen-client-urls").stream().anyMatch(ClientUrl::secure)) {
      add(chains, Use.SERVER, settings.value("cert-file"), ca);
    }
    if (settings.urls("listen-peer-urls").stream().anyMatch(ClientUrl::secure)) {
      Stream.of("peer-cert-file", "peer-client-cert-file")
          .flatMap(flag -> Stream.ofNullable(settings.value(flag)))
          .distinct()
          .forEach(file -> add(chains, Use.PEER, file, settings.value("peer-trusted-ca-file")));
    }
    if (ca != null) {
      add(chains, Use.CLIENT, directory(ca) + "healthcheck-client.crt", ca);
      String apiServer =
          ca.endsWith("/server/tls/etcd/server-ca.crt")
              ? directory(ca) + "client.crt"
              : directory(ca).replaceFirst("etcd/$", "") + "apiserver-etcd-client.crt";
      add(chains, Use.API_SERVER, apiServer, ca);
    }
    return chains;
  }

  private void add(
      List<CertificateChain> chains, Use use, @Nullable String file, @Nullable String ca) {
    List<X509Certificate> chain = read(file);
    List<X509Certificate> trusted = read(ca);
    // A client's file is found by its name, so it counts only if the member would accept it.
    boolean used = use == Use.SERVER || use == Use.PEER || isClient(chain, trusted);
    if (file != null && !chain.isEmpty() && used) {
      chains.add(
          new CertificateChain(
              use,
              "",
              OneLine.of(file),
              CertificatePaths.of(chain.stream().limit(MAX_CHAIN).toList(), trusted)));
    }
  }

  /** Returns what is wrong with the member's own certificates, or null if none can be read. */
  @Nullable List<CertificateFault> faults() {
    List<CertificateFault> faults = new ArrayList<>();
    Stream.of("", "client-").forEach(prefix -> checkKey(prefix, faults));
    if (serverFile != null
        && settings.value("client-cert-file") == null
        && lacks(server, CLIENT_AUTH)) {
      faults.add(new CertificateFault(Kind.GATEWAY_USAGE, serverFile, "", "clientAuth"));
    }
    faults.addAll(peerFaults());
    return faults.isEmpty() && read(settings.value("peer-cert-file")).isEmpty() ? null : faults;
  }

  /** Returns what is wrong with the certificates that the member presents to its peers. */
  List<CertificateFault> peerFaults() {
    String file = settings.value("peer-cert-file");
    List<X509Certificate> peer = read(file);
    List<CertificateFault> faults = new ArrayList<>();
    Stream.of("peer-", "peer-client-").forEach(prefix -> checkKey(prefix, faults));
    if (file == null || peer.isEmpty()) {
      return faults;
    }
    String ca = settings.value("peer-trusted-ca-file");
    List<X509Certificate> trusted = read(ca);
    if (ca != null
        && !trusted.isEmpty()
        && !trusted.contains(peer.getFirst())
        && !isSigned(peer, trusted)) {
      String issuer = CertificatePaths.of(peer.subList(0, 1), List.of()).getFirst().issuer();
      faults.add(new CertificateFault(Kind.ISSUER, file, issuer, ca));
    }
    List<String> names = names(peer);
    for (ClientUrl url : settings.urls("initial-advertise-peer-urls")) {
      if (url.secure() && !covers(names, url)) {
        faults.add(
            new CertificateFault(
                Kind.NAME, file, names.isEmpty() ? "" : WordList.of(names), url.host()));
      }
    }
    String client = Objects.requireNonNullElse(settings.value("peer-client-cert-file"), file);
    // Peers without a CA file usually ask for no client certificate.
    boolean mutual = ca != null;
    if (lacks(peer, SERVER_AUTH)) {
      faults.add(new CertificateFault(Kind.USAGE, file, "", "serverAuth"));
    } else if (mutual && lacks(read(client), CLIENT_AUTH)) {
      faults.add(new CertificateFault(Kind.USAGE, client, "", "clientAuth"));
    }
    return faults;
  }

  private void checkKey(String prefix, List<CertificateFault> faults) {
    String file = settings.value(prefix + "cert-file");
    String key = settings.value(prefix + "key-file");
    List<X509Certificate> chain = read(file);
    String text = key == null ? null : files.apply(key);
    if (file != null && key != null && text != null && !chain.isEmpty()) {
      try {
        PemKey.read(text, chain.getFirst().getPublicKey());
      } catch (PemException unusable) {
        // Go has more algorithms than we can compare.
        if (Set.of("RSA", "EC").contains(chain.getFirst().getPublicKey().getAlgorithm())) {
          faults.add(new CertificateFault(Kind.KEY, file, "", key));
        }
      }
    }
  }

  private static String directory(String file) {
    return file.substring(0, file.lastIndexOf('/') + 1);
  }

  private boolean expired(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant().isBefore(Instant.now());
  }

  /**
   * Returns whether the server certificate is valid for a URL. Also returns true if this cannot be
   * checked.
   */
  boolean covers(ClientUrl url) {
    return !url.secure() || names().isEmpty() || names().contains(host(url));
  }

  /** Compares as Go does, where a wildcard stands for the first label of a name. */
  private static boolean covers(List<String> names, ClientUrl url) {
    String host = host(url);
    String wildcard = host.replaceFirst("^[^.]*", "*");
    return names.stream()
        .anyMatch(name -> name.equalsIgnoreCase(host) || name.equalsIgnoreCase(wildcard));
  }

  private static String host(ClientUrl url) {
    return url.numeric() ? InetAddress.ofLiteral(url.host()).getHostAddress() : url.host();
  }

  /** Returns the host names and addresses in the server certificate. */
  List<String> names() {
    return names(server);
  }

  private static List<String> names(List<X509Certificate> chain) {
    try {
      Collection<List<?>> names =
          chain.isEmpty() ? null : chain.getFirst().getSubjectAlternativeNames();
      return names == null
          ? List.of()
          : names.stream()
              .filter(name -> HOST_NAMES.stream().anyMatch(type -> type.equals(name.get(0))))
              .map(name -> String.valueOf(name.get(1)))
              .toList();
    } catch (CertificateException malformed) {
      return List.of();
    }
  }

  private static boolean isClient(List<X509Certificate> chain, List<X509Certificate> trusted) {
    return isSigned(chain, trusted) && !lacks(chain, CLIENT_AUTH);
  }

  private static boolean lacks(List<X509Certificate> chain, String usage) {
    try {
      List<String> usages = chain.isEmpty() ? null : chain.getFirst().getExtendedKeyUsage();
      return usages != null && !usages.contains(usage) && !usages.contains(ANY_USAGE);
    } catch (CertificateException malformed) {
      return true;
    }
  }

  private static boolean isSigned(List<X509Certificate> chain, List<X509Certificate> trusted) {
    return chain.stream()
        .limit(MAX_CHAIN)
        .anyMatch(each -> trusted.stream().anyMatch(ca -> isSigned(each, ca)));
  }

  private static boolean isSigned(X509Certificate certificate, X509Certificate ca) {
    // Comparing the names first saves a signature check, which is slow in a new process.
    if (!certificate.getIssuerX500Principal().equals(ca.getSubjectX500Principal())) {
      return false;
    }
    try {
      certificate.verify(ca.getPublicKey());
      return true;
    } catch (GeneralSecurityException other) {
      return false;
    }
  }

  private List<X509Certificate> read(@Nullable String file) {
    String text = file == null ? null : files.apply(file);
    if (text == null) {
      return List.of();
    }
    // Remove private keys from the text, because CertificateFactory rejects a file that contains a
    // key.
    String pem = text.replaceAll("-----BEGIN [A-Z ]*KEY-----[^-]*-----END [A-Z ]*KEY-----", "");
    try {
      return CertificateFactory.getInstance("X.509")
          .generateCertificates(
              new ByteArrayInputStream(pem.strip().getBytes(StandardCharsets.UTF_8)))
          .stream()
          .map(X509Certificate.class::cast)
          .toList();
    } catch (CertificateException malformed) {
      return List.of();
    }
  }
}
