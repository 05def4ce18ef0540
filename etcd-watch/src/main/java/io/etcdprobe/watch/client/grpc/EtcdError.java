package io.etcdprobe.watch.client.grpc;

import io.grpc.Status;
import java.util.Objects;

/**
 * Identifies etcd errors by their text, because several share a gRPC status code
 * (api/v3rpc/rpctypes/error.go). Some maintenance requests return the errors of auth/store.go
 * unconverted, with other words and without a code.
 */
final class EtcdError {

  private EtcdError() {}

  /**
   * Returns whether the error comes from the member itself rather than from a proxy or the network.
   */
  static boolean ofMember(Status status) {
    return text(status).startsWith("etcdserver: ") || text(status).startsWith("auth: ");
  }

  /** Returns whether the call failed because authentication is enabled and no token was sent. */
  static boolean requiresUser(Status status) {
    return has(status, "user name is empty");
  }

  /** Returns whether the call failed because users or roles changed after the token was issued. */
  static boolean outdatedUser(Status status) {
    return has(status, "revision of auth store is old") || has(status, "revision in header is old");
  }

  /** Returns whether the user does not exist. Without a token, that is the certificate's name. */
  static boolean unknownUser(Status status) {
    return has(status, "user name not found") || has(status, "auth: user not found");
  }

  static boolean invalidToken(Status status) {
    return status.getCode() == Status.Code.UNAUTHENTICATED || has(status, "invalid auth token");
  }

  static boolean denied(Status status) {
    return ofMember(status) && has(status, "permission denied");
  }

  static boolean refusedPassword(Status status) {
    return has(status, "invalid user ID or password") || has(status, "for no password user");
  }

  static boolean authenticationOff(Status status) {
    return has(status, "authentication is not enabled");
  }

  static boolean full(Status status) {
    return has(status, "database space exceeded");
  }

  static boolean corrupt(Status status) {
    return has(status, "corrupt cluster");
  }

  /** Returns whether the member accepted the request but did not finish it in time. */
  static boolean timedOut(Status status) {
    return has(status, "request timed out");
  }

  /** Returns whether the member refused a request that requires a leader. */
  static boolean noLeader(Status status) {
    return text(status).equals("etcdserver: no leader");
  }

  static boolean overloaded(Status status) {
    return has(status, "too many requests");
  }

  private static boolean has(Status status, String text) {
    return text(status).contains(text);
  }

  static String text(Status status) {
    return Objects.requireNonNullElse(status.getDescription(), "");
  }
}
