package io.etcdprobe.core.watch.member;

import java.time.Duration;
import java.time.Instant;

/**
 * The names and the validity period of an X.509 certificate.
 *
 * @param subject its common name, or its whole subject if it has none
 * @param issuer the same of the CA that signed it
 * @param notBefore when it becomes valid, UTC
 * @param notAfter when it expires, UTC
 */
public record Certificate(String subject, String issuer, Instant notBefore, Instant notAfter) {

  /**
   * Returns when its renewal is overdue: 30 days before it expires, but not before the last tenth
   * of its lifetime. Automatic rotation comes earlier than that. cert-manager renews with a third
   * of the lifetime left, and the kubelet with 10 to 30%.
   */
  public Instant overdueAt() {
    return beforeExpiry(Duration.ofDays(30), 10);
  }

  /**
   * Returns when its expiry is imminent: a day before, but not before the last hundredth of its
   * lifetime. A day is the critical level of KubeClientCertificateExpiration (Kubernetes mixin).
   */
  public Instant imminentAt() {
    return beforeExpiry(Duration.ofDays(1), 100);
  }

  private Instant beforeExpiry(Duration longest, int divisor) {
    long share = Duration.between(notBefore, notAfter).toSeconds() / divisor;
    return notAfter.minusSeconds(Math.clamp(share, 0, longest.toSeconds()));
  }
}
