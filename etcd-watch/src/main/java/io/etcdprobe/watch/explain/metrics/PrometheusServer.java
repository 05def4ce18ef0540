package io.etcdprobe.watch.explain.metrics;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import io.etcdprobe.core.watch.member.ReadError.Kind;
import io.etcdprobe.watch.client.parse.SourceException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;

/**
 * A Prometheus, or what answers as one: where it is and how to reach it.
 *
 * @param url up to {@code /api/v1}, or the address of its web pages; parameters behind a {@code ?}
 *     are sent with each request
 * @param tls the trusted authorities and our certificate; only used for https
 * @param headers of each request, such as {@code Authorization} or {@code X-Scope-OrgID}
 * @param timeout of each connection and each pause within an answer
 * @param proxy through which to connect; {@link Proxy#NO_PROXY} for none
 */
public record PrometheusServer(
    URI url, SSLContext tls, Map<String, String> headers, Duration timeout, Proxy proxy) {

  private static final long SECOND = 1_000_000_000L;

  /** Proxies refuse addresses of some 8,000 characters. */
  private static final int LONGEST_ADDRESS = 4_000;

  private static final int HEAD_BYTES = 4_096;

  /** Addresses that people copy out of their browser, or out of the documentation of the API. */
  private static final Pattern PAGE =
      Pattern.compile("/+(graph|query|vmui|api/v1(/query(_range)?)?)/*$");

  /** Takes a copy of the headers. */
  public PrometheusServer {
    headers = Map.copyOf(headers);
  }

  /**
   * Asks for an expression.
   *
   * @param atNanos the time of the evaluation, since the epoch
   * @param dump takes the samples
   * @throws SourceException with a line for the user. Its kind is {@link Kind#UNAVAILABLE} if the
   *     server may have an answer to a smaller question
   */
  QueryAnswer query(String expression, long atNanos, MetricsDump dump) throws SourceException {
    String question =
        "query=%s&time=%d.%03d"
            .formatted(
                URLEncoder.encode(expression, StandardCharsets.UTF_8),
                atNanos / SECOND,
                atNanos / 1_000_000 % 1000);
    HttpURLConnection connection = null;
    try {
      connection = connection(question);
      int status = connection.getResponseCode();
      InputStream raw = status < 400 ? connection.getInputStream() : connection.getErrorStream();
      if (raw == null) {
        throw refused(connection, status, "");
      }
      try (BufferedInputStream in =
          new BufferedInputStream(
              "gzip".equals(connection.getContentEncoding()) ? new GZIPInputStream(raw) : raw,
              2 * HEAD_BYTES)) {
        in.mark(HEAD_BYTES);
        String head = new String(in.readNBytes(HEAD_BYTES), StandardCharsets.UTF_8).strip();
        in.reset();
        if ((status >= 300 && status < 400) || !(head.startsWith("{") || head.startsWith("["))) {
          throw refused(connection, status, head);
        }
        QueryAnswer answer = new QueryAnswer(name(), dump);
        try (JsonParser parser = new JsonFactory().createParser(in)) {
          answer.read(parser);
        }
        if (status >= 400 || !answer.answered()) {
          throw refused(connection, status, answer.error());
        }
        return answer;
      }
    } catch (IOException failed) {
      throw PrometheusFault.broken(this, failed);
    } finally {
      if (connection != null) {
        connection.disconnect();
      }
    }
  }

  private SourceException refused(HttpURLConnection connection, int status, String text) {
    String location = connection.getHeaderField("Location");
    return PrometheusFault.refused(this, status, text, location == null ? "" : location);
  }

  /**
   * Sends a question. A read-only user may often not use POST: proxies that look up rights in
   * Kubernetes take it for a change.
   */
  private HttpURLConnection connection(String question) throws IOException, SourceException {
    String address = address();
    String joined = address + (address.contains("?") ? "&" : "?") + question;
    boolean fits = joined.length() <= LONGEST_ADDRESS;
    HttpURLConnection connection;
    try {
      connection =
          (HttpURLConnection) new URI(fits ? joined : address).toURL().openConnection(proxy);
    } catch (URISyntaxException impossible) {
      throw new SourceException(Kind.OTHER, address + " is not a URL", impossible);
    }
    if (connection instanceof HttpsURLConnection secure) {
      secure.setSSLSocketFactory(tls.getSocketFactory());
    }
    int millis = Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
    connection.setConnectTimeout(millis);
    connection.setReadTimeout(millis);
    connection.setInstanceFollowRedirects(false);
    connection.setRequestProperty("Accept", "application/json");
    connection.setRequestProperty("Accept-Encoding", "gzip");
    connection.setRequestProperty("User-Agent", "etcd-probe");
    headers.forEach(connection::setRequestProperty);
    if (!fits) {
      connection.setRequestMethod("POST");
      connection.setDoOutput(true);
      connection.setRequestProperty("Content-Type", "application/x-www-form-urlencoded");
      try (OutputStream out = connection.getOutputStream()) {
        out.write(question.getBytes(StandardCharsets.US_ASCII));
      }
    }
    return connection;
  }

  /** Its URL for people, without parameters: these may be secret. */
  public String name() {
    return url.toString().replaceFirst("[?#].*", "");
  }

  /** Where it answers queries. */
  String address() {
    String text = url.toString().replaceFirst("#.*", "");
    int mark = text.indexOf('?');
    String path = mark < 0 ? text : text.substring(0, mark);
    Matcher page = PAGE.matcher(path);
    if (page.find()) {
      // What stands behind the ? belongs to the page.
      return page.replaceFirst("") + "/api/v1/query";
    }
    return path.replaceFirst("/+$", "") + "/api/v1/query" + (mark < 0 ? "" : text.substring(mark));
  }
}
