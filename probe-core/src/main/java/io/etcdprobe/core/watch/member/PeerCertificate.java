package io.etcdprobe.core.watch.member;

import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * The validity period of the certificate chain that a member presents to its peers.
 *
 * @param notBefore the latest start of validity in the chain, UTC
 * @param notAfter the earliest expiry in the chain, UTC
 * @param verified whether peers check the dates. They do not with --peer-auto-tls
 */
public record PeerCertificate(Instant notBefore, Instant notAfter, boolean verified) {

  /** Returns the validity period of a certificate and its CAs. The list must not be empty. */
  public static PeerCertificate of(List<Certificate> chain) {
    // With --peer-auto-tls, etcd signs its own certificate (transport/listener.go, SelfCert).
    Certificate own = chain.getFirst();
    boolean automatic =
        chain.size() == 1 && own.subject().equals("O=etcd") && own.issuer().equals("O=etcd");
    return new PeerCertificate(
        Collections.max(chain.stream().map(Certificate::notBefore).toList()),
        Collections.min(chain.stream().map(Certificate::notAfter).toList()),
        !automatic);
  }
}
