package io.etcdprobe.core.member;

import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * The period in which all certificates of a member's peer certificate chain are valid.
 *
 * @param notBefore the time from which all certificates in the chain are valid, UTC
 * @param notAfter the earliest time at which any certificate in the chain expires, UTC
 * @param verified whether peers check these dates. With --peer-auto-tls, they do not check them
 */
public record PeerCertificate(Instant notBefore, Instant notAfter, boolean verified) {

  /**
   * The TLS server name that etcd-probe sends to a peer port, so that etcd's log shows who called.
   */
  public static final String PROBE_SERVER_NAME = "etcd-probe.invalid";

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
