package io.etcdprobe.watch.client.access;

import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.member.Certificate;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.x500.X500Principal;

/**
 * Finds the chain of CAs that signed a certificate. Java ignores the validity dates of a trusted
 * CA, but Go checks them (crypto/x509, isValid). So etcd and its clients fail when the CA expires.
 */
public final class CertificatePaths {

  private static final Pattern COMMON_NAME = Pattern.compile("(?:^|[,+])CN=([^,+]+)");

  private CertificatePaths() {}

  /**
   * Returns a certificate followed by its chain of CAs, up to the first trusted CA. A CA that was
   * renewed with the same key has several certificates. In that case, the one that expires last is
   * used.
   *
   * @param presented the certificate, followed by the CAs that came with it. The list must not be
   *     empty.
   */
  public static List<Certificate> of(
      List<X509Certificate> presented, List<X509Certificate> trusted) {
    List<X509Certificate> path = new ArrayList<>(List.of(presented.getFirst()));
    while (!trusted.contains(path.getLast()) && !signs(path.getLast(), path.getLast())) {
      X509Certificate last = path.getLast();
      Optional<X509Certificate> issuer = issuer(last, trusted).or(() -> issuer(last, presented));
      if (issuer.isEmpty() || path.contains(issuer.get())) {
        break;
      }
      path.add(issuer.get());
    }
    return path.stream().map(CertificatePaths::summary).toList();
  }

  private static Optional<X509Certificate> issuer(
      X509Certificate certificate, List<X509Certificate> candidates) {
    return candidates.stream()
        .filter(candidate -> signs(candidate, certificate))
        .max(Comparator.comparing(candidate -> candidate.getNotAfter().toInstant()));
  }

  private static boolean signs(X509Certificate issuer, X509Certificate certificate) {
    if (!issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
      return false;
    }
    try {
      certificate.verify(issuer.getPublicKey());
      return true;
    } catch (GeneralSecurityException otherKey) {
      return false;
    }
  }

  private static Certificate summary(X509Certificate certificate) {
    return new Certificate(
        name(certificate.getSubjectX500Principal()),
        name(certificate.getIssuerX500Principal()),
        certificate.getNotBefore().toInstant(),
        certificate.getNotAfter().toInstant());
  }

  private static String name(X500Principal principal) {
    Matcher common = COMMON_NAME.matcher(principal.getName());
    return OneLine.brief(common.find() ? common.group(1) : principal.getName());
  }
}
