package io.etcdprobe.watch.client.http;

import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.watch.client.parse.SourceException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Turns an unexpected HTTP status into an error message for the user. */
final class StatusFault {

  /**
   * The text that a Go TLS server sends, with status 400, when it receives a plain HTTP request
   * (net/http, server.go).
   */
  private static final String WANTS_TLS = "Client sent an HTTP request to an HTTPS server";

  private StatusFault() {}

  static SourceException of(HttpResponse answer) throws IOException {
    return switch (answer.status()) {
      case 400 -> badRequest(answer.body());
      case 401 ->
          fault(Kind.UNAUTHENTICATED, "a proxy requires a login (401). Connect to etcd directly");
      case 403 -> fault(Kind.FORBIDDEN, "access denied (403). Allow etcd-probe to read this URL");
      case 404 ->
          fault(
              Kind.NOT_ETCD,
              "not found (404). Use one of the member's client URLs (--listen-client-urls)");
      default -> other(answer);
    };
  }

  private static SourceException badRequest(InputStream body) throws IOException {
    String answer = new String(body.readNBytes(1024), StandardCharsets.ISO_8859_1);
    return answer.contains(WANTS_TLS)
        ? fault(Kind.TLS, "this port requires TLS. Use https:// instead of http://")
        : fault(Kind.NOT_ETCD, "bad request (400). Check the address and port");
  }

  private static SourceException other(HttpResponse answer) {
    int status = answer.status();
    if (status >= 300 && status < 400) {
      String target = Objects.requireNonNullElse(answer.location(), "nowhere");
      return fault(
          Kind.NOT_ETCD,
          "the server redirects to "
              + OneLine.brief(target)
              + " ("
              + status
              + "), so it is not etcd. Use the member's own address");
    }
    return fault(
        status < 500 ? Kind.NOT_ETCD : Kind.OTHER,
        "HTTP status "
            + status
            + (status < 500
                ? ", which etcd does not send"
                : " from the member or a proxy in front of it"));
  }

  private static SourceException fault(Kind kind, String message) {
    return new SourceException(kind, message);
  }
}
