package io.etcdprobe.core.member;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How far a new connection to one port of a member got (decision 0098).
 *
 * @param url the client URL or peer URL
 * @param from this machine's address on the route to it; empty if unknown
 * @param address the IP address of its host; empty if unknown
 * @param rung the step that failed, or the last one that was tried if none failed
 * @param error why that step failed; null if it passed
 * @param names the names and addresses in the server's certificate; empty if it presented none
 * @param detour the route that takes the packets to another interface; null if there is none
 */
public record Climb(
    String url,
    String from,
    String address,
    Rung rung,
    @Nullable ReadError error,
    List<String> names,
    @Nullable Detour detour) {

  /**
   * A route of this node that hides the one through the interface with its member's peer address.
   *
   * @param route its destination, such as {@code 172.17.0.0/16}
   * @param device the interface that it leads to
   * @param usual the interface with the peer address
   */
  public record Detour(String route, String device, String usual) {}

  /** The steps of a connection. Each one needs the previous one. */
  public enum Rung {
    /** The host name resolves. */
    NAME,
    /** This machine has a route to the address. */
    ROUTE,
    /** A host on the local network responds to ARP. */
    NEIGHBOR,
    /** The port accepts the connection. */
    TCP,
    /** The server presents a certificate. */
    TLS,
    /** The certificate is valid for the host in the URL. */
    CERTIFICATE,
    /** The server is etcd, and lists the expected member. */
    MEMBER,
    /** The server responds to a request. */
    SERVING
  }

  /** The most names that are kept of a certificate. */
  public static final int MAX_NAMES = 8;

  public Climb {
    names = List.copyOf(names);
  }

  /** Creates a result without a detour. */
  public Climb(
      String url,
      String from,
      String address,
      Rung rung,
      @Nullable ReadError error,
      List<String> names) {
    this(url, from, address, rung, error, names, null);
  }

  /** Returns this failure as one of the route. */
  public Climb through(Detour other) {
    String reason =
        "the route %s leads to %s instead of %s".formatted(other.route, other.device, other.usual);
    ReadError misrouted = new ReadError(ReadError.Kind.NO_CONNECTION, reason);
    return new Climb(url, from, address, Rung.ROUTE, misrouted, names, other);
  }

  /** Places the result of an ordinary request, which takes the same steps but shows less. */
  public static Climb of(String url, @Nullable ReadError error) {
    Rung rung =
        error == null
            ? Rung.SERVING
            : switch (error.kind()) {
              case UNRESOLVABLE -> Rung.NAME;
              case NO_ROUTE -> Rung.ROUTE;
              case REFUSED, NO_CONNECTION -> Rung.TCP;
              case TLS -> Rung.TLS;
              case NOT_ETCD, GARBAGE, TOO_LARGE -> Rung.MEMBER;
              case TIMEOUT, UNAUTHENTICATED, FORBIDDEN, UNAVAILABLE, NO_SPACE, CORRUPT, OTHER ->
                  Rung.SERVING;
            };
    return new Climb(url, "", "", rung, error, List.of());
  }

  /** Returns whether this step failed. */
  public boolean failedAt(Rung step) {
    return error != null && rung == step;
  }

  /** Returns whether a step failed with this kind of error. */
  public boolean failedWith(ReadError.Kind kind) {
    return error != null && error.kind() == kind;
  }

  /** Returns whether a blackhole route took the connection, which gives EINVAL (ip-route(8)). */
  public boolean discarded() {
    return failedAt(Rung.ROUTE) && result().equals("invalid argument");
  }

  /** Returns whether a process has the port, because the TCP connection was made. */
  public boolean connected() {
    return switch (rung) {
      case NAME, ROUTE, NEIGHBOR -> false;
      case TCP -> error == null;
      case TLS, CERTIFICATE, MEMBER, SERVING -> true;
    };
  }

  /** Returns whether the host sent anything, even if only to refuse the connection. */
  public boolean hostResponds() {
    return connected()
        || failedWith(ReadError.Kind.REFUSED)
        || failedWith(ReadError.Kind.FORBIDDEN);
  }

  /** Returns whether the resolver gave no result at all, which says nothing about the member. */
  public boolean lookupHangs() {
    return failedAt(Rung.NAME) && failedWith(ReadError.Kind.TIMEOUT);
  }

  /** Returns whether an ordinary request timed out, so that its name may never have resolved. */
  public boolean mayBeLookup() {
    return failedAt(Rung.SERVING)
        && failedWith(ReadError.Kind.TIMEOUT)
        && address.isEmpty()
        && !numeric();
  }

  /** Returns whether the host in the URL is an IP address. */
  public boolean numeric() {
    return host().matches("[0-9.]+|\\[.*]");
  }

  /**
   * Returns whether a name in a certificate is valid for the host. It compares as Go does, where a
   * wildcard stands for one label (crypto/x509, VerifyHostname).
   */
  public boolean isCoveredBy(String name) {
    String host = host().replaceFirst("\\.$", "");
    return numeric()
        ? name.equalsIgnoreCase(address)
        : name.equalsIgnoreCase(host) || name.equalsIgnoreCase(host.replaceFirst("^[^.]+", "*"));
  }

  /** Returns whether an IP address, as Java prints it, is a loopback address. */
  public static boolean loopback(String address) {
    return address.startsWith("127.") || address.equals("0:0:0:0:0:0:0:1");
  }

  /** Returns the host and port of the URL. */
  public String authority() {
    return url.replaceFirst(".*//", "").replaceFirst("/$", "");
  }

  /** Returns the name or address in the URL. */
  public String host() {
    return authority().replaceFirst(":\\d+$", "");
  }

  /** Returns the port of the URL, or its scheme's default. */
  public String port() {
    String port = authority().substring(host().length());
    return !port.isEmpty() ? port.substring(1) : url.startsWith("https") ? "443" : "80";
  }

  /** Returns the error without the URL and without advice, or "responds" if there is none. */
  public String result() {
    return error == null ? "responds" : error.reason().replaceFirst("\\. [A-Z].*", "");
  }
}
