package io.etcdprobe.core.finding;

import java.time.Instant;

/**
 * When a certificate expires.
 *
 * @param member the member that presents it; cluster for the client certificate and for a CA
 * @param use server, peer, client (etcd-probe's own), or ca (the CA that is due first)
 * @param overdue when a warning begins unless it is renewed, UTC
 * @param expires when it expires, UTC
 */
public record CertificateExpiry(String member, String use, Instant overdue, Instant expires) {}
