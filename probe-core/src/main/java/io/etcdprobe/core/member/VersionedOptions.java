package io.etcdprobe.core.member;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The options of a member that not all etcd versions have. The names come from a fixed table, and
 * never from the member.
 *
 * @param flags the names of such options on the member's command line; null if it could not be read
 * @param configured the names of such options that are in effect, including those from environment
 *     variables or a configuration file; null if these could not be read
 */
public record VersionedOptions(@Nullable List<String> flags, @Nullable List<String> configured) {
  private static final int OLDEST_MINOR = 4;
  private static final int NEWEST_MINOR = 7;

  /** Options that exist from etcd 3.first to 3.last. */
  private record Span(int first, int last, List<String> names) {
    Span(int first, int last, String names) {
      this(first, last, List.of(names.strip().split("\\s+", -1)));
    }
  }

  /** From etcdmain/config.go and embed/config.go of release-3.4, 3.5.33, 3.6.14 and 3.7.1. */
  private static final List<Span> SPANS =
      List.of(
          new Span(
              4,
              4,
              """
              debug experimental-backend-bbolt-freelist-type log-output log-package-levels
              next-cluster-version-compatible
              """),
          new Span(
              4,
              5,
              """
              enable-v2 experimental-enable-v2v3 proxy proxy-dial-timeout proxy-failure-wait
              proxy-read-timeout proxy-refresh-interval proxy-write-timeout
              """),
          new Span(
              4,
              6,
              """
              discovery discovery-proxy experimental-compaction-batch-limit
              experimental-corrupt-check-time experimental-enable-lease-checkpoint
              experimental-enable-lease-checkpoint-persist experimental-initial-corrupt-check
              experimental-peer-skip-client-san-verification experimental-warning-apply-duration
              experimental-watch-progress-notify-interval
              """),
          new Span(
              5,
              6,
              """
              experimental-bootstrap-defrag-threshold-megabytes
              experimental-compact-hash-check-enabled experimental-compact-hash-check-time
              experimental-compaction-sleep-interval experimental-distributed-tracing-address
              experimental-distributed-tracing-instance-id
              experimental-distributed-tracing-sampling-rate
              experimental-distributed-tracing-service-name experimental-downgrade-check-time
              experimental-enable-distributed-tracing experimental-memory-mlock
              experimental-snapshot-catchup-entries experimental-stop-grpc-service-on-defrag
              experimental-txn-mode-write-with-shared-buffer
              """),
          new Span(
              5,
              NEWEST_MINOR,
              """
              backend-bbolt-freelist-type client-cert-file client-key-file enable-log-rotation
              log-rotation-config-json peer-client-cert-file peer-client-key-file raft-read-timeout
              raft-write-timeout self-signed-cert-validity socket-reuse-address socket-reuse-port
              v2-deprecation
              """),
          new Span(
              6,
              6,
              """
              experimental-warning-unary-request-duration
              """),
          new Span(
              6,
              NEWEST_MINOR,
              """
              bootstrap-defrag-threshold-megabytes compact-hash-check-time compaction-batch-limit
              compaction-sleep-interval corrupt-check-time discovery-cacert discovery-cert
              discovery-dial-timeout discovery-endpoints discovery-insecure-skip-tls-verify
              discovery-insecure-transport discovery-keepalive-time discovery-keepalive-timeout
              discovery-key discovery-password discovery-request-timeout discovery-token
              discovery-user distributed-tracing-address distributed-tracing-instance-id
              distributed-tracing-sampling-rate distributed-tracing-service-name
              downgrade-check-time enable-distributed-tracing feature-gates log-format max-learners
              memory-mlock peer-skip-client-san-verification snapshot-catchup-entries
              warning-apply-duration warning-unary-request-duration watch-progress-notify-interval
              """));

  /** Returns the names in the table that pass a test. */
  public static List<String> select(Predicate<String> isSet) {
    return SPANS.stream().flatMap(span -> span.names.stream()).filter(isSet).sorted().toList();
  }

  /** Returns whether the table covers an etcd version. */
  public static boolean covers(int major, int minor) {
    return major == 3 && minor >= OLDEST_MINOR && minor <= NEWEST_MINOR;
  }

  /** Returns whether a minor version of etcd 3 is known to lack an option. */
  public static boolean lacks(int minor, String name) {
    return SPANS.stream()
        .filter(span -> minor < span.first || Math.min(minor, NEWEST_MINOR) > span.last)
        .anyMatch(span -> span.names.contains(name));
  }
}
