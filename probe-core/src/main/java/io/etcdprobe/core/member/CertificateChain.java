package io.etcdprobe.core.member;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.look.CertificateFault;
import java.util.List;
import java.util.Objects;

/**
 * A certificate that is in use, with its CA certificates.
 *
 * @param use the purpose of the certificate
 * @param member the name of the member that presents the certificate, or whose node has the file.
 *     For a client certificate from elsewhere, the value is "cluster"
 * @param source the URL or file from which the certificate was read
 * @param certificates the certificate itself, followed by its known CA certificates
 * @param faults what is wrong with the local member's peer certificates, while it misses a peer
 */
public record CertificateChain(
    Use use,
    String member,
    String source,
    List<Certificate> certificates,
    List<CertificateFault> faults) {

  /** The purpose of a certificate. */
  public enum Use implements Keyed {
    /** The certificate that a member presents to its peers. */
    PEER,
    /** The certificate that a member presents to clients. */
    SERVER,
    /** The certificate that etcd-probe presents to the members, or could present. */
    CLIENT,
    /** The certificate that the Kubernetes API server on the member's node presents to etcd. */
    API_SERVER
  }

  public CertificateChain {
    certificates = List.copyOf(certificates);
    // Older recordings lack the faults.
    faults = List.copyOf(Objects.requireNonNullElse(faults, List.of()));
  }

  /** Creates a chain without known faults. */
  public CertificateChain(Use use, String member, String source, List<Certificate> certificates) {
    this(use, member, source, certificates, List.of());
  }

  /** Returns a copy that belongs to the given member. */
  public CertificateChain of(String name) {
    return new CertificateChain(use, name, source, certificates, faults);
  }

  /** Returns a copy with the given faults. */
  public CertificateChain with(List<CertificateFault> found) {
    return new CertificateChain(use, member, source, certificates, found);
  }
}
