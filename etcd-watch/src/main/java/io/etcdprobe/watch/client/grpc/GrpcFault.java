package io.etcdprobe.watch.client.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.access.RouteFault;
import io.etcdprobe.watch.client.access.TlsFault;
import io.grpc.Status;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.ssl.NotSslRecordException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Turns a failed gRPC call into an error message for the user. */
final class GrpcFault {

  /** The maximum number of causes to follow, because an exception chain may be circular. */
  private static final int MAX_CAUSES = 16;

  /** The text in gRPC's HTTP/2 error message when the server responds with a TLS alert. */
  private static final String TLS_ALERT = "first 5 bytes: 1503";

  private final ClientUrl endpoint;
  private final Credentials credentials;
  private final String name;
  private final @Nullable String user;
  private final String timeout;

  GrpcFault(ClientUrl endpoint, Credentials credentials, Duration timeout) {
    Access access = credentials.access();
    this.endpoint = endpoint;
    this.credentials = credentials;
    this.name = Objects.requireNonNullElse(access.serverName(), endpoint.host());
    this.user = access.user();
    this.timeout =
        timeout.toNanos() % 1_000_000_000 == 0
            ? timeout.toSeconds() + "s"
            : timeout.toMillis() + "ms";
  }

  /**
   * Returns an error that explains why a call failed.
   *
   * @param method the gRPC method, for example {@code etcdserverpb.Maintenance/Status}
   * @param line the channel that the call used
   */
  ReadError explain(String method, Status status, KeptChannel.Line line) {
    ReadError error =
        EtcdError.ofMember(status) ? ofEtcd(status) : ofTransport(status, causes(status), line);
    return credentials.explained(
        new ReadError(
            error.kind(),
            endpoint + " " + method.substring(method.lastIndexOf('/') + 1),
            error.reason()));
  }

  private static List<Throwable> causes(Status status) {
    List<Throwable> causes = new ArrayList<>();
    Throwable cause = status.getCause();
    while (cause != null && causes.size() < MAX_CAUSES) {
      causes.add(cause);
      cause = cause.getCause();
    }
    return causes;
  }

  /** Returns a user-facing description of an error that the member itself sent. */
  private ReadError ofEtcd(Status status) {
    if (EtcdError.requiresUser(status)) {
      return unauthenticated(
          user == null
              ? "authentication is enabled. Pass --user and --password-file"
              : "the member rejected the auth token");
    }
    if (EtcdError.unknownUser(status) && user == null) {
      return unauthenticated(
          "authentication is enabled, and the client certificate's name is not a user. Pass --user"
              + " and --password-file");
    }
    if (EtcdError.refusedPassword(status) || EtcdError.unknownUser(status)) {
      return unauthenticated(
          "the user "
              + user
              + " does not exist, or the password is wrong. Check --user and --password-file");
    }
    if (EtcdError.invalidToken(status)) {
      return unauthenticated("the member reports: " + reason(status));
    }
    if (EtcdError.denied(status)) {
      return new ReadError(
          Kind.FORBIDDEN,
          "permission denied"
              + (user == null ? "" : " for the user " + user)
              + ". Grant it to the user's role (some releases require root for status, alarms"
              + " and members)");
    }
    if (EtcdError.full(status)) {
      return new ReadError(
          Kind.NO_SPACE, "the database has reached its quota, so etcd rejects writes (NOSPACE)");
    }
    if (EtcdError.corrupt(status)) {
      return new ReadError(Kind.CORRUPT, "the CORRUPT alarm is raised, so etcd rejects writes");
    }
    if (EtcdError.timedOut(status)) {
      return new ReadError(Kind.TIMEOUT, "the member reports: " + reason(status));
    }
    if (EtcdError.overloaded(status)) {
      return unavailable(status);
    }
    return switch (status.getCode()) {
      case UNAVAILABLE, DEADLINE_EXCEEDED -> unavailable(status);
      default -> new ReadError(Kind.OTHER, "the member reports: " + reason(status));
    };
  }

  private static ReadError unauthenticated(String text) {
    return new ReadError(Kind.UNAUTHENTICATED, text);
  }

  private static ReadError unavailable(Status status) {
    return new ReadError(Kind.UNAVAILABLE, "the member reports: " + reason(status));
  }

  /**
   * Returns the error for a call that failed because of the connection, or because the server is
   * not etcd.
   */
  private ReadError ofTransport(Status status, List<Throwable> causes, KeptChannel.Line line) {
    if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
      return timeoutError(line.connected());
    }
    if (has(causes, UnknownHostException.class) || has(causes, UnresolvedAddressException.class)) {
      return new ReadError(
          Kind.UNRESOLVABLE, "cannot resolve " + endpoint.host() + ". Check the spelling and DNS");
    }
    if (RouteFault.lacksPort(causes)) {
      return new ReadError(Kind.NO_ROUTE, ReadError.NO_LOCAL_PORT);
    }
    if (RouteFault.isIn(causes)) {
      return new ReadError(Kind.NO_ROUTE, RouteFault.TEXT);
    }
    if (has(causes, ConnectTimeoutException.class)) {
      return timeoutError(false);
    }
    if (has(causes, NotSslRecordException.class)) {
      return new ReadError(Kind.TLS, "this port does not use TLS. Use http:// instead of https://");
    }
    if (has(causes, SSLException.class)) {
      return new ReadError(Kind.TLS, TlsFault.explain(name, causes));
    }
    if (has(causes, Http2Exception.class)) {
      return mentions(causes, TLS_ALERT)
          ? new ReadError(
              Kind.TLS, "this port requires TLS. Use https://, with --cacert, --cert and --key")
          : new ReadError(
              Kind.NOT_ETCD, "this port does not serve gRPC. Use etcd's client port, usually 2379");
    }
    if (has(causes, ConnectException.class) || has(causes, NoRouteToHostException.class)) {
      return refused(status, causes);
    }
    if (has(causes, InvalidProtocolBufferException.class)) {
      return new ReadError(Kind.GARBAGE, "the response is not from etcd");
    }
    return byCode(status, causes, line);
  }

  private ReadError timeoutError(boolean connected) {
    return new ReadError(
        connected ? Kind.TIMEOUT : Kind.NO_CONNECTION,
        connected
            ? "timed out after " + timeout
            : "connection timed out after "
                + timeout
                + ". Check the address, the firewall, and that etcd is not stuck");
  }

  private static ReadError refused(Status status, List<Throwable> causes) {
    return mentions(causes, "refused")
        ? new ReadError(
            Kind.REFUSED,
            "connection refused. Check the address and port, and that etcd is running")
        : new ReadError(
            Kind.NO_CONNECTION, "cannot reach the host (" + reason(status, causes) + ")");
  }

  private ReadError byCode(Status status, List<Throwable> causes, KeptChannel.Line line) {
    return switch (status.getCode()) {
      case UNAUTHENTICATED ->
          unauthenticated("the server requires a login (" + reason(status, causes) + ")");
      case PERMISSION_DENIED ->
          new ReadError(
              Kind.FORBIDDEN, "the server denied access (" + reason(status, causes) + ")");
      case UNIMPLEMENTED ->
          new ReadError(Kind.NOT_ETCD, "this server is not etcd (" + reason(status, causes) + ")");
      case RESOURCE_EXHAUSTED ->
          new ReadError(Kind.TOO_LARGE, "the response is too large: " + reason(status, causes));
      case UNAVAILABLE -> connectionLost(status, causes, line);
      default -> new ReadError(Kind.OTHER, "the request failed (" + reason(status, causes) + ")");
    };
  }

  private ReadError connectionLost(Status status, List<Throwable> causes, KeptChannel.Line line) {
    boolean closed = has(causes, SocketException.class) || mentions(status, " closed ");
    if (!closed || line.everResponded()) {
      return new ReadError(Kind.OTHER, "the connection was lost (" + reason(status, causes) + ")");
    }
    // A proxy with no backend also closes the connection, so this is not necessarily a TLS error.
    return new ReadError(
        Kind.OTHER,
        endpoint.secure()
            ? "connection closed during the TLS handshake. Check the client certificate (--cert,"
                + " --key). If this port has no TLS, use http://"
            : "connection closed without a response. If this port requires TLS, use https:// with"
                + " --cacert, --cert and --key");
  }

  private static boolean has(List<Throwable> causes, Class<? extends Throwable> type) {
    return causes.stream().anyMatch(type::isInstance);
  }

  private static boolean mentions(List<Throwable> causes, String text) {
    return causes.stream()
        .anyMatch(cause -> Objects.requireNonNullElse(cause.getMessage(), "").contains(text));
  }

  private static boolean mentions(Status status, String text) {
    return EtcdError.text(status).contains(text);
  }

  private static String reason(Status status) {
    return reason(status, List.of());
  }

  /** Returns the message of the innermost cause, which is usually the most precise. */
  private static String reason(Status status, List<Throwable> causes) {
    for (Throwable cause : causes.reversed()) {
      String message = cause.getMessage();
      if (message != null && !message.isBlank()) {
        return OneLine.brief(message);
      }
    }
    String text = EtcdError.text(status);
    return OneLine.brief(text.isBlank() ? status.getCode().name() : text);
  }
}
