package io.etcdprobe.watch.explain.metrics;

import com.fasterxml.jackson.core.JacksonException;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.watch.member.ReadError.Kind;
import io.etcdprobe.watch.client.access.TlsFault;
import io.etcdprobe.watch.client.parse.SourceException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/**
 * Explains to the user why a Prometheus, or a proxy in front of it, gives no samples, and what to
 * do. The servers' own texts are those of Prometheus, Thanos, Mimir, Cortex, VictoriaMetrics,
 * Amazon's and Google's.
 */
final class PrometheusFault {

  private static final int MOST_CAUSES = 16;

  /** A question that is too large for the server. A smaller one may be answered. */
  private static final Pattern TOO_MUCH =
      Pattern.compile(
          "(?i)too (many|much|large|long)|exceed|more than|max number|timed? ?out|deadline");

  /** Mimir, Cortex and Loki answer "no org id". */
  private static final Pattern TENANT = Pattern.compile("(?i)org ?id");

  private static final Pattern AMAZON =
      Pattern.compile("(?i)authentication token|sigv4|aws4|amazonaws");

  private static final Pattern TITLE = Pattern.compile("(?is)<title[^>]*>(.*?)</title>");

  /** VictoriaMetrics repeats the question before the error. */
  private static final Pattern QUESTION = Pattern.compile("\\{__name__.*?\\}(\\[\\w+\\])?");

  private static final String USERS = "--token-file, or --user and --password-file";

  private PrometheusFault() {}

  /**
   * Explains an answer without samples.
   *
   * @param text the error, or the beginning of what is no JSON
   * @param location where a redirect leads; empty without one
   */
  static SourceException refused(
      PrometheusServer server, int status, String text, String location) {
    if (status >= 300 && status < 400) {
      String origin = server.url().resolve("/").toString().replaceFirst("/$", "");
      return fault(
          server,
          Kind.GARBAGE,
          redirected(location.startsWith("/") ? origin + location : location));
    }
    boolean page = text.startsWith("<");
    String message = words(text);
    String quoted = message.isEmpty() ? "" : " (" + message + ")";
    if (status == 401 || status == 403 || (TENANT.matcher(message).find() && status >= 400)) {
      return fault(server, Kind.FORBIDDEN, forbidden(server, status, message, quoted));
    }
    if (status == 413 || status == 429 || status > 500 || TOO_MUCH.matcher(message).find()) {
      return fault(
          server,
          Kind.UNAVAILABLE,
          "answers "
              + status
              + quoted
              + "; try again, with a shorter time, or with fewer members by --select");
    }
    if (page && status < 400) {
      return fault(
          server,
          Kind.GARBAGE,
          "answers with a web page" + quoted + "; if that is a login, give " + USERS);
    }
    if (page || message.isEmpty() || status == 404) {
      return fault(
          server,
          Kind.GARBAGE,
          "answers "
              + status
              + quoted
              + ", not as a Prometheus does; give the URL before /api/v1, which ends in /prometheus"
              + " for Mimir and in /select/0/prometheus for VictoriaMetrics' vmselect");
    }
    return fault(server, Kind.GARBAGE, message);
  }

  private static String redirected(String location) {
    int query = location.indexOf("/api/v1/query");
    return query > 0
        ? "redirects to " + OneLine.brief(location.substring(0, query)) + "; give that URL"
        : "redirects to "
            + OneLine.brief(location.replaceFirst("[?#].*", ""))
            + "; if that is a login, give "
            + USERS;
  }

  private static String forbidden(
      PrometheusServer server, int status, String message, String quoted) {
    if (TENANT.matcher(message).find()) {
      return "answers " + status + quoted + "; name the tenant with --header 'X-Scope-OrgID: NAME'";
    }
    if (AMAZON.matcher(message + server.url().getHost()).find()) {
      return "answers "
          + status
          + quoted
          + "; Amazon's servers want signed requests (SigV4), which etcd-probe does not send: run"
          + " aws-sigv4-proxy and give its URL";
    }
    return server.headers().containsKey("Authorization")
        ? "answers " + status + quoted + ": the token or the user may not read metrics there"
        : "answers " + status + quoted + "; give " + USERS + ", or --cert and --key";
  }

  /** The error without the question, or the title of a web page. */
  private static String words(String text) {
    Matcher title = TITLE.matcher(text);
    String words = title.find() ? title.group(1) : text.replaceAll("(?s)<[^>]*>", " ");
    return OneLine.brief(QUESTION.matcher(words).replaceAll("...").replaceAll("\\s+", " "));
  }

  /** Explains a connection that failed, or an answer that broke off. */
  static SourceException broken(PrometheusServer server, IOException failure) {
    List<Throwable> causes = new ArrayList<>();
    for (Throwable cause = failure;
        cause != null && causes.size() < MOST_CAUSES;
        cause = cause.getCause()) {
      causes.add(cause);
    }
    String host = server.url().getHost();
    String proxy =
        server.proxy().address() instanceof InetSocketAddress address
            ? "the proxy " + address.getHostString() + ":" + address.getPort()
            : "";
    String text =
        switch (failure) {
          case UnknownHostException _ ->
              (proxy.isEmpty() ? "the host " + host : proxy) + " has no address";
          case ConnectException _ ->
              "nothing listens "
                  + (proxy.isEmpty() ? "there" : "at " + proxy)
                  + ", or a firewall is between";
          case SocketTimeoutException _ ->
              "no answer within "
                  + server.timeout().toMillis() / 1e3
                  + "s; give a longer --timeout, or a shorter time";
          case JacksonException _ -> "the answer breaks off, or is no JSON from some place on";
          case SSLException _ -> tls(TlsFault.explain(host, causes));
          default -> OneLine.brief(String.valueOf(failure.getMessage()));
        };
    return new SourceException(Kind.OTHER, server.name() + ": " + text, failure);
  }

  private static String tls(String text) {
    return text.replace("the member", "the server");
  }

  private static SourceException fault(PrometheusServer server, Kind kind, String text) {
    return new SourceException(kind, server.name() + ": " + text);
  }
}
