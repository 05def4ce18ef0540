package io.etcdprobe.core.watch.member;

/**
 * A failed request to a member.
 *
 * @param kind kind of the failure
 * @param text one line for the user
 */
public record ReadError(Kind kind, String text) {

  /** Kinds of failures. */
  public enum Kind {
    /** The name does not resolve. */
    UNRESOLVABLE,
    /** The connection was refused, or the host is unreachable. */
    REFUSED,
    /** The prober's own machine has no route to the host, as while its network is down. */
    NO_ROUTE,
    /** The connection was accepted, but no answer came in time. */
    TIMEOUT,
    /** No connection was made in time: the host or a firewall is silent, or the member hangs. */
    NO_CONNECTION,
    /** The certificates do not match. */
    TLS,
    /** The user or the password is wrong. */
    UNAUTHENTICATED,
    /** The user lacks the permission. */
    FORBIDDEN,
    /** The endpoint is not etcd's. */
    NOT_ETCD,
    /** The answer is malformed. */
    GARBAGE,
    /** The answer exceeds the size limit. */
    TOO_LARGE,
    /** The member cannot serve the request: no leader, too many requests, or stopping. */
    UNAVAILABLE,
    /** The database is full: the member takes no writes. */
    NO_SPACE,
    /** The CORRUPT alarm is raised: the member takes no writes. */
    CORRUPT,
    /** Anything else. */
    OTHER
  }

  /** Whether it refused the request for lack of permission, which does not concern its state. */
  public boolean refusal() {
    return kind == Kind.FORBIDDEN || kind == Kind.UNAUTHENTICATED;
  }

  /** Returns whether an alarm blocks the request. */
  public boolean alarm() {
    return kind == Kind.NO_SPACE || kind == Kind.CORRUPT;
  }

  /** Whether the cause may be the member's state rather than our configuration. */
  public boolean ofMember() {
    return switch (kind) {
      case REFUSED, NO_ROUTE, TIMEOUT, NO_CONNECTION, UNAVAILABLE, NO_SPACE, CORRUPT, OTHER -> true;
      case UNRESOLVABLE, TLS, UNAUTHENTICATED, FORBIDDEN, NOT_ETCD, GARBAGE, TOO_LARGE -> false;
    };
  }

  /** Returns the text without the endpoint that it starts with, if it does. */
  public String textWithout(String endpoint) {
    int reason = text.indexOf(": ");
    return text.startsWith(endpoint) && reason >= 0 ? text.substring(reason + 2) : text;
  }
}
