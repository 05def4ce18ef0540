package io.etcdprobe.core.finding;

import java.time.Instant;

/**
 * The expiry date of a certificate.
 *
 * @param member the name of the member that presents the certificate, or whose node has the file;
 *     {@code cluster} for a CA, and for a client certificate from elsewhere
 * @param use what the certificate is for: server, peer, client (for tools such as etcd-probe),
 *     api-server (the API server's client certificate), or ca (the CA that needs renewal first)
 * @param overdue when the renewal becomes overdue, in UTC. Warnings start at this time
 * @param expires when the certificate expires, in UTC
 */
public record CertificateExpiry(String member, String use, Instant overdue, Instant expires) {}
