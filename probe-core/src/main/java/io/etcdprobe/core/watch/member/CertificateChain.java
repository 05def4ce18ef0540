package io.etcdprobe.core.watch.member;

import io.etcdprobe.core.common.json.Keyed;
import java.util.List;

/**
 * A certificate that is in use, with the CAs above it.
 *
 * @param use what it is used for
 * @param member the name of the member that presents it; cluster for the client certificate
 * @param source the URL or the file where it was read
 * @param certificates the certificate itself, then its CAs as far as they are known
 */
public record CertificateChain(
    Use use, String member, String source, List<Certificate> certificates) {

  /** What a certificate is used for. */
  public enum Use implements Keyed {
    /** A member presents it to its peers. */
    PEER,
    /** A member presents it to clients. */
    SERVER,
    /** etcd-probe presents it to the members. */
    CLIENT
  }

  /** Copies the list. */
  public CertificateChain {
    certificates = List.copyOf(certificates);
  }
}
