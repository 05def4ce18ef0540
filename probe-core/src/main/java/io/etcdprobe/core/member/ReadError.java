package io.etcdprobe.core.member;

/**
 * The error of a failed request to a member.
 *
 * @param kind the type of failure
 * @param request the URL, or the endpoint and the gRPC method; empty if the error names none
 * @param reason why the request failed, in one line
 */
public record ReadError(Kind kind, String request, String reason) {

  /** The reason if this machine's ports are used up, or if it has no address of that IP version. */
  public static final String NO_LOCAL_PORT = "no local port or address is available";

  /** Creates an error that names no request. */
  public ReadError(Kind kind, String reason) {
    this(kind, "", reason);
  }

  /** Kinds of failures. */
  public enum Kind {
    /** The host name does not resolve. */
    UNRESOLVABLE,
    /** The host refused the connection, so it is up, and probably no process has the port. */
    REFUSED,
    /** The probe's machine has no route to the host, for example because its network is down. */
    NO_ROUTE,
    /** The connection was accepted, but the request timed out. */
    TIMEOUT,
    /**
     * The connection attempt timed out. The host is not responding, a firewall drops the packets,
     * or the member hangs.
     */
    NO_CONNECTION,
    /** TLS failed, for example because a certificate is not trusted or only one side uses TLS. */
    TLS,
    /** The user or the password is wrong. */
    UNAUTHENTICATED,
    /** The user lacks the permission. */
    FORBIDDEN,
    /** The endpoint is not an etcd server. */
    NOT_ETCD,
    /** The response is malformed. */
    GARBAGE,
    /** The response exceeds the size limit. */
    TOO_LARGE,
    /**
     * The member cannot serve the request because it has no leader, has too many requests, or is
     * stopping.
     */
    UNAVAILABLE,
    /** The database is full, so the member rejects writes. */
    NO_SPACE,
    /** The CORRUPT alarm is active, so the member rejects writes. */
    CORRUPT,
    /** Any other error. */
    OTHER
  }

  /**
   * Returns whether the request failed authentication or authorization, which says nothing about
   * the member's health.
   */
  public boolean refusal() {
    return kind == Kind.FORBIDDEN || kind == Kind.UNAUTHENTICATED;
  }

  /** Returns whether no connection could be made, as when the process or its host is down. */
  public boolean unconnected() {
    return kind == Kind.REFUSED || kind == Kind.NO_CONNECTION;
  }

  /** Returns whether an alarm blocks the request. */
  public boolean alarm() {
    return kind == Kind.NO_SPACE || kind == Kind.CORRUPT;
  }

  /** Returns whether the cause may be the member's state rather than the probe's configuration. */
  public boolean ofMember() {
    return switch (kind) {
      case REFUSED, NO_ROUTE, TIMEOUT, NO_CONNECTION, UNAVAILABLE, NO_SPACE, CORRUPT, OTHER -> true;
      case UNRESOLVABLE, TLS, UNAUTHENTICATED, FORBIDDEN, NOT_ETCD, GARBAGE, TOO_LARGE -> false;
    };
  }

  /** Returns the request and the reason, in one line. */
  public String text() {
    return request.isEmpty() ? reason : request + ": " + reason;
  }

  /** Returns the reason, and the request too if it went to another endpoint than this one. */
  public String textWithout(String endpoint) {
    return request.startsWith(endpoint) ? reason : text();
  }
}
