package io.etcdprobe.core.member;

import io.etcdprobe.core.common.json.Keyed;
import java.util.List;

/**
 * A certificate that is in use, with its CA certificates.
 *
 * @param use the purpose of the certificate
 * @param member the name of the member that presents the certificate, or whose node has the file.
 *     For a client certificate from elsewhere, the value is "cluster"
 * @param source the URL or file from which the certificate was read
 * @param certificates the certificate itself, followed by its known CA certificates
 */
public record CertificateChain(
    Use use, String member, String source, List<Certificate> certificates) {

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
  }

  /** Returns a copy that belongs to the given member. */
  public CertificateChain of(String name) {
    return new CertificateChain(use, name, source, certificates);
  }
}
