package io.etcdprobe.core.finding;

import java.time.Instant;

/**
 * The expiry date of a certificate.
 *
 * @param member the member that presents the certificate; cluster for the client certificate and
 *     for a CA
 * @param use server, peer, client (etcd-probe's own), or ca (the CA that is due first)
 * @param overdue when warnings start unless the certificate is renewed, in UTC
 * @param expires when the certificate expires, in UTC
 */
public record CertificateExpiry(String member, String use, Instant overdue, Instant expires) {}
