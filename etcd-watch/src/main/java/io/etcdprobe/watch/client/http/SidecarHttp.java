package io.etcdprobe.watch.client.http;

import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.sidecar.SidecarVerdict;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.access.NameService;
import io.etcdprobe.watch.client.parse.SourceException;
import io.etcdprobe.watch.client.parse.VerdictParser;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;

/** Reads the latest report from a sidecar's HTTP server. */
public final class SidecarHttp {

  private static final String PAGE = "/api/v1/status";
  private static final String SUMMARY = "/api/v1/summary";
  private static final String INSPECT = "?inspect";

  /**
   * The maximum age of a report that still counts as current. A sidecar produces a report every 1s
   * to 2s.
   */
  public static final Duration MAX_REPORT_AGE = Duration.ofSeconds(30);

  private SidecarHttp() {}

  /**
   * Reads the sidecar's latest report, without retrying. If the sidecar refuses that, and {@code
   * inspect} is false, it reads the summary.
   *
   * @param credentials the credentials for the sidecar's HTTP server, and the trusted CAs
   * @param names finds the server, and decides whether it is trusted
   * @param address the scheme, host and port of the sidecar's HTTP server
   * @param timeout the total timeout of the request
   * @param maxAge the maximum age of the report, in whole seconds
   * @param inspect whether to ask the sidecar to refresh the data that {@code can-stop} needs. The
   *     new data appears in later reports.
   * @throws SourceException if no current report is available. The message is one line for the
   *     user.
   * @throws IllegalArgumentException if the address is not a valid URL. The message is meant for
   *     the user.
   */
  public static SidecarVerdict lastVerdict(
      Credentials credentials,
      NameService names,
      URI address,
      Duration timeout,
      Duration maxAge,
      boolean inspect)
      throws SourceException, InterruptedException {
    try (MemberHttp listener =
        new MemberHttp(credentials::sslContext, address, timeout, names, login(credentials))) {
      try {
        return listener.get(
            inspect ? PAGE + INSPECT : PAGE,
            response -> verdict(response, maxAge.toSeconds(), false));
      } catch (SourceException refused) {
        if (inspect || refused.kind() != Kind.FORBIDDEN) {
          throw refused;
        }
        return listener.get(SUMMARY, response -> verdict(response, maxAge.toSeconds(), true));
      }
    } catch (SourceException fault) {
      SourceException explained =
          fault.kind() == Kind.REFUSED
              ? new SourceException(
                  Kind.REFUSED,
                  "no sidecar is listening. It needs a few seconds to start. Otherwise, check that"
                      + " it is running, and its --listen address",
                  fault)
              : fault;
      throw explained.at(address.toString());
    }
  }

  /**
   * Reads the sidecar's history. The parameters are those of {@link #lastVerdict}.
   *
   * @throws SourceException if it is not available. The message is one line for the user.
   */
  public static History history(
      Credentials credentials, NameService names, URI address, Duration timeout)
      throws SourceException, InterruptedException {
    try (MemberHttp listener =
        new MemberHttp(credentials::sslContext, address, timeout, names, login(credentials))) {
      return listener.get(
          "/api/v1/history",
          response -> {
            if (response.status() != 200) {
              throw new SourceException(Kind.UNAVAILABLE, "status " + response.status());
            }
            return VerdictParser.history(response.body());
          });
    }
  }

  private static String login(Credentials credentials) {
    String password = credentials.password();
    if (password == null) {
      return "";
    }
    byte[] both = (credentials.access().user() + ":" + password).getBytes(StandardCharsets.UTF_8);
    return "Authorization: Basic " + Base64.getEncoder().encodeToString(both) + "\r\n";
  }

  private static SidecarVerdict verdict(HttpResponse response, long maxAgeSeconds, boolean summary)
      throws SourceException, IOException {
    switch (response.status()) {
      case 200 -> {}
      case 401 ->
          throw new SourceException(
              Kind.UNAUTHENTICATED,
              "the sidecar requires a valid user and password. Pass --user and --password-file");
      case 403 ->
          throw new SourceException(
              Kind.FORBIDDEN,
              "the sidecar shows its measurements only on its own node, or after a login. Run this"
                  + " there, or pass --endpoints instead");
      case 503 ->
          throw new SourceException(
              Kind.UNAVAILABLE, "the sidecar is still starting. Try again in a few seconds");
      // A TLS port responds with 400 to a plain HTTP request.
      case 400 -> throw StatusFault.of(response);
      default ->
          throw new SourceException(
              Kind.GARBAGE,
              "this server is not an etcd-probe sidecar (status " + response.status() + ")");
    }
    SidecarVerdict verdict =
        summary
            ? new SidecarVerdict(VerdictParser.summary(response.body()))
            : VerdictParser.parse(response.body());
    // The Date header and the report's time both come from the sidecar's clock, so clock skew does
    // not affect the age.
    long age = response.serverSeconds().orElse(0) - verdict.watch().time().getEpochSecond();
    if (age > maxAgeSeconds) {
      throw new SourceException(
          Kind.UNAVAILABLE,
          "the sidecar's last report is " + age + "s old, so it is stuck. Check its log");
    }
    return verdict;
  }
}
