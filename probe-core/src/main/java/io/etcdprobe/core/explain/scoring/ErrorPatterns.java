package io.etcdprobe.core.explain.scoring;

import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.finding.Cause;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The cause that an error names in its own words. etcd, Go and the kernel word these errors, so
 * they are much the same in all versions.
 */
final class ErrorPatterns {

  private record Rule(Cause cause, Pattern words) {}

  /** The first that fits holds. */
  private static final List<Rule> RULES =
      List.of(
          // The OOM killer sends it, and so do people.
          rule(Cause.MEMBER_DOWN, "status=9/KILL"),
          rule(Cause.DISK_FULL, "no space left on device|disk quota exceeded"),
          rule(
              Cause.DISK_ERROR,
              "input/output error|read-only file system|structure needs cleaning"),
          rule(Cause.OUT_OF_MEMORY, "cannot allocate memory|out of memory"),
          rule(Cause.OPEN_FILES, "too many open files"),
          rule(Cause.MEMBER_REMOVED, "permanently removed from the cluster"),
          rule(Cause.OTHER_CLUSTER, "cluster ID mismatch"),
          // The certificate lacks the address, and then the address has no name. It needs one only
          // for a certificate with a wildcard (client/pkg/transport/listener_tls.go).
          rule(
              Cause.CERTIFICATE,
              "does not match any of DNSNames(?!.*(\\*\\.|server misbehaving|i/o timeout))"),
          rule(
              Cause.NAME_LOOKUP,
              "no such host|server misbehaving|failed to resolve|lookup .*i/o timeout"),
          rule(Cause.CLOCK, "current time \\S+ is before"),
          rule(
              Cause.ONE_SIDED_TLS,
              "HTTP response to HTTPS client|malformed HTTP response"
                  + "|first record does not look like a TLS handshake"),
          rule(Cause.CONFIGURATION, "JWT options|auth options"),
          rule(
              Cause.CERTIFICATE,
              "x509|certificate|tls: |private key|\\.(pem|crt|key)\\b|self-signed certs"),
          rule(Cause.DATA_VERSION, "cannot be downgraded|invalid downgrade|v2 WAL|v2store"),
          rule(
              Cause.DATA_DAMAGED,
              "crc mismatch|checksum|corrupt|cannot be repaired|unexpected EOF|hash mismatch"
                  + "|snapshot file doesn't exist|\\.snap\\.db|backend from snapshot"
                  + "|out of range \\[lastIndex|invalid database|file size too small"
                  + "|freepages|reachable pages|page \\d+"
                  + "|wal: (max entry size|file not found|conflicting metadata|slice bounds"
                  + "|snapshot (mismatch|not found))"),
          rule(
              Cause.CONFIGURATION,
              "permission denied|operation not permitted|address already in use"
                  + "|cannot assign requested address|member count is unequal|local name"
                  + "|unmatched member|already (been )?bootstrapped|data[- ]?dir"
                  // "discovery failed" begins whatever ends etcd at its start.
                  + "|discovery(?! failed)|flag|initial.cluster|initial-advertise"
                  + "|unsupported arch"));

  private ErrorPatterns() {}

  private static Rule rule(Cause cause, String words) {
    return new Rule(cause, Pattern.compile(words, Pattern.CASE_INSENSITIVE));
  }

  /** Empty if the words name no cause. */
  static Optional<Cause> of(String words) {
    return RULES.stream()
        .filter(rule -> rule.words.matcher(words).find())
        .map(Rule::cause)
        .findFirst();
  }

  /** The cause that the first of these events names; empty if none does. */
  static Optional<Cause> of(List<Event> events) {
    return events.stream().flatMap(event -> of(event.quote()).stream()).findFirst();
  }
}
