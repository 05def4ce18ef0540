package io.etcdprobe.core.watch.member;

import java.time.Instant;

/**
 * The validity period of the certificate chain that a member presents to its peers.
 *
 * @param notBefore when the last certificate of the chain becomes valid, UTC
 * @param notAfter when the first certificate of the chain expires, UTC
 * @param verified whether peers check the dates. They do not with --peer-auto-tls
 */
public record PeerCertificate(Instant notBefore, Instant notAfter, boolean verified) {}
