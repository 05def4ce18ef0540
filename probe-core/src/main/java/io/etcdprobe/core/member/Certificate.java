package io.etcdprobe.core.member;

import java.time.Duration;
import java.time.Instant;

/**
 * The names and the validity period of an X.509 certificate.
 *
 * @param subject the subject's common name. If there is no common name, this is the whole subject
 * @param issuer the common name of the CA that signed the certificate. If there is no common name,
 *     this is the CA's whole name
 * @param notBefore when the certificate becomes valid, UTC
 * @param notAfter when the certificate expires, UTC
 */
public record Certificate(String subject, String issuer, Instant notBefore, Instant notAfter) {

  /** Returns whether the certificate has expired at the given time. */
  public boolean expired(Instant now) {
    return notAfter.isBefore(now);
  }

  /**
   * Returns the time at which the renewal of the certificate becomes overdue. This is 30 days
   * before expiry, or 10% of the lifetime before expiry if that is shorter.
   *
   * <p>Automatic rotation happens earlier. cert-manager renews a certificate when a third of its
   * lifetime is left. The kubelet renews when 10 to 30% is left.
   */
  public Instant overdueAt() {
    return beforeExpiry(Duration.ofDays(30), 10);
  }

  /**
   * Returns the time from which the certificate counts as about to expire. This is one day before
   * expiry, or 1% of the lifetime before expiry if that is shorter. One day is also the critical
   * threshold of the alert KubeClientCertificateExpiration (Kubernetes mixin).
   */
  public Instant imminentAt() {
    return beforeExpiry(Duration.ofDays(1), 100);
  }

  private Instant beforeExpiry(Duration longest, int divisor) {
    long share = Duration.between(notBefore, notAfter).toSeconds() / divisor;
    return notAfter.minusSeconds(Math.clamp(share, 0, longest.toSeconds()));
  }
}
