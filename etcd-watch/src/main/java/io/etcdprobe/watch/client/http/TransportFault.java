package io.etcdprobe.watch.client.http;

import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.RouteFault;
import io.etcdprobe.watch.client.access.TlsFault;
import io.etcdprobe.watch.client.parse.SourceException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.ProtocolException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLException;
import org.apache.hc.core5.http.MalformedChunkCodingException;
import org.apache.hc.core5.http.MessageConstraintException;

/** Turns a failed HTTP connection or request into an error message for the user. */
final class TransportFault {

  /** The maximum number of causes to follow, because an exception chain may be circular. */
  private static final int MAX_CAUSES = 16;

  private final ClientUrl endpoint;
  private final List<Throwable> causes = new ArrayList<>();

  private TransportFault(ClientUrl endpoint, Throwable failure) {
    this.endpoint = endpoint;
    Throwable cause = failure;
    while (cause != null && causes.size() < MAX_CAUSES) {
      causes.add(cause);
      cause = cause.getCause();
    }
  }

  /** Returns an exception that explains a failed connection or request. */
  static SourceException of(ClientUrl endpoint, Throwable failure) {
    return new TransportFault(endpoint, failure).explain(failure);
  }

  /**
   * Returns an exception that describes {@code failure} as a TLS problem, even if {@code failure}
   * is not a TLS exception.
   */
  static SourceException tls(ClientUrl endpoint, Throwable failure) {
    return new TransportFault(endpoint, failure).explainTls(failure);
  }

  private SourceException explain(Throwable failure) {
    if (has(UnknownHostException.class)) {
      return fault(
          Kind.UNRESOLVABLE,
          "cannot resolve " + endpoint.host() + ". Check the spelling and DNS",
          failure);
    }
    if (RouteFault.lacksPort(causes)) {
      return fault(Kind.NO_ROUTE, ReadError.NO_LOCAL_PORT, failure);
    }
    if (RouteFault.isIn(causes)) {
      return fault(Kind.NO_ROUTE, RouteFault.TEXT, failure);
    }
    if (has(SSLException.class)) {
      return explainTls(failure);
    }
    if (has(ConnectException.class) || has(NoRouteToHostException.class)) {
      return connect(failure);
    }
    if (has(Connection.Http2OnlyException.class)) {
      return fault(
          Kind.NOT_ETCD,
          "this port serves only gRPC. Pass the member's --listen-client-http-urls with"
              + " --metrics-endpoints",
          failure);
    }
    if (has(ProtocolException.class)
        || has(MessageConstraintException.class)
        || has(MalformedChunkCodingException.class)) {
      return fault(
          Kind.NOT_ETCD,
          "the response is not HTTP. Check the port, and use https:// if it requires TLS",
          failure);
    }
    if (mentions("received no bytes") && !endpoint.secure()) {
      return fault(
          Kind.OTHER,
          "connection closed without a response. If this port requires TLS, use https://",
          failure);
    }
    return fault(Kind.OTHER, "the connection was lost (" + reason() + ")", failure);
  }

  private SourceException explainTls(Throwable failure) {
    return fault(Kind.TLS, TlsFault.explain(endpoint.host(), causes), failure);
  }

  private SourceException connect(Throwable failure) {
    if (mentions("refused")) {
      return fault(
          Kind.REFUSED,
          "connection refused. Check the address and port, and that etcd is running",
          failure);
    }
    return fault(
        has(NoRouteToHostException.class) ? Kind.NO_CONNECTION : Kind.OTHER, reason(), failure);
  }

  /**
   * Returns the exception for an unreachable host. The connection attempt timed out although the
   * host had enough time, so not even its kernel responded.
   */
  static SourceException unreachable(Duration timeout, Throwable failure) {
    return unconnected(Kind.NO_CONNECTION, timeout, failure);
  }

  /**
   * Returns the exception for a connection attempt that timed out. Use it when the server may still
   * be up, for example after a slow name lookup.
   */
  static SourceException unconnected(Duration timeout, Throwable failure) {
    return unconnected(Kind.TIMEOUT, timeout, failure);
  }

  private static SourceException unconnected(Kind kind, Duration timeout, Throwable failure) {
    return fault(
        kind,
        "connection timed out after " + text(timeout) + ". Check the address and the firewall",
        failure);
  }

  /** Returns the exception for a response that did not start before the timeout. */
  static SourceException responseTimeout(Duration timeout, Throwable failure) {
    return fault(Kind.TIMEOUT, "timed out after " + text(timeout), failure);
  }

  /** Returns the exception for a response that started but did not finish before the timeout. */
  static SourceException readTimeout(Duration timeout, Throwable failure) {
    return fault(
        Kind.TIMEOUT, "timed out after " + text(timeout) + " while reading the response", failure);
  }

  private boolean has(Class<? extends Throwable> type) {
    return causes.stream().anyMatch(type::isInstance);
  }

  private boolean mentions(String text) {
    return causes.stream()
        .anyMatch(cause -> Objects.requireNonNullElse(cause.getMessage(), "").contains(text));
  }

  /** Returns the message of the innermost cause, which is usually the most precise. */
  private String reason() {
    for (Throwable cause : causes.reversed()) {
      String message = cause.getMessage();
      if (message != null && !message.isBlank()) {
        return OneLine.brief(message);
      }
    }
    return causes.getLast().getClass().getSimpleName();
  }

  static String text(Duration duration) {
    return duration.toNanos() % 1_000_000_000 == 0
        ? duration.toSeconds() + "s"
        : duration.toMillis() + "ms";
  }

  private static SourceException fault(Kind kind, String message, Throwable cause) {
    return new SourceException(kind, message, cause);
  }
}
