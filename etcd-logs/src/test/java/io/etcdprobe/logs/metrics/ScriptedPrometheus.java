package io.etcdprobe.logs.metrics;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.logs.log.EvidenceReader;
import io.etcdprobe.logs.metrics.ScrapedCluster.Series;
import io.etcdprobe.watch.client.parse.SourceException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/**
 * A fake Prometheus server that evaluates range selectors. It can also reject queries, as some
 * compatible servers do.
 */
final class ScriptedPrometheus implements AutoCloseable {

  private static final Pattern QUERY = Pattern.compile("(\\w*)\\{(.*)}\\[(\\d+)s]");
  private static final Pattern MATCHER =
      Pattern.compile("(\\w+)(=~|=)\"((?:[^\"\\\\]|\\\\.)*)\",?");

  /** Holds the status code and body of an HTTP response. */
  record Answer(int status, String body) {}

  /** Overrides the server's response to a query, or returns null to keep the normal response. */
  interface ResponseOverride {
    Answer to(String query, int seconds);
  }

  private final HttpServer server;
  private final List<Series> series;
  private final ResponseOverride override;
  final List<String> requests = new CopyOnWriteArrayList<>();
  private String extra = "";

  ScriptedPrometheus(List<Series> series, ResponseOverride override) throws IOException {
    this.series = series;
    this.override = override;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::handle);
    server.start();
  }

  ScriptedPrometheus(List<Series> series) throws IOException {
    this(series, (query, seconds) -> null);
  }

  /** Adds JSON fields to every response, such as {@code "warnings":["x"],}. */
  ScriptedPrometheus withExtraFields(String fields) {
    extra = fields;
    return this;
  }

  /** Explains what a server with these series has in the 20 minutes from a time in seconds. */
  static Explanation explain(long begin, List<Series> series, ResponseOverride override) {
    long second = 1_000_000_000L;
    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(
                ZoneOffset.UTC,
                (begin - 1) * second,
                (begin + ScrapedCluster.SECONDS) * second,
                null));
    try (ScriptedPrometheus server = new ScriptedPrometheus(series, override)) {
      reader.read(
          new PrometheusServer(
              URI.create(server.url()),
              SSLContext.getDefault(),
              Map.of(),
              Duration.ofSeconds(20),
              Proxy.NO_PROXY),
          "");
    } catch (IOException | SourceException | NoSuchAlgorithmException failed) {
      throw new AssertionError(failed);
    }
    return reader.explain("test");
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String queryString =
          exchange.getRequestMethod().equals("GET")
              ? exchange.getRequestURI().getRawQuery()
              : new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath());
      Map<String, String> parameters = new HashMap<>();
      for (String each : queryString.split("&", -1)) {
        String[] parts = each.split("=", 2);
        parameters.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
      }
      Answer answer = answer(parameters.get("query"), Double.parseDouble(parameters.get("time")));
      byte[] body = answer.body.getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(answer.status, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private Answer answer(String query, double end) {
    Matcher parts = QUERY.matcher(query);
    if (!parts.matches()) {
      return new Answer(400, "{\"status\":\"error\",\"error\":\"parse error: " + query + "\"}");
    }
    int seconds = Integer.parseInt(parts.group(3));
    Answer special = override.to(query, seconds);
    if (special != null) {
      return special;
    }
    List<String> found = new ArrayList<>();
    for (Series each : series) {
      String samples =
          each.samples().entrySet().stream()
              .filter(sample -> sample.getKey() > end - seconds && sample.getKey() <= end)
              .map(sample -> "[" + sample.getKey() + ",\"" + sample.getValue() + "\"]")
              .collect(Collectors.joining(","));
      if (!samples.isEmpty() && matches(each, parts.group(1), parts.group(2))) {
        String labels =
            each.labels().entrySet().stream()
                .map(label -> ",\"" + label.getKey() + "\":\"" + label.getValue() + "\"")
                .collect(Collectors.joining());
        found.add(
            "{\"metric\":{\"__name__\":\"%s\"%s},\"values\":[%s]}"
                .formatted(each.name(), labels, samples));
      }
    }
    return new Answer(
        200,
        "{\"status\":\"success\",%s\"data\":{\"resultType\":\"matrix\",\"result\":[%s]}}"
            .formatted(extra, String.join(",", found)));
  }

  private static boolean matches(Series series, String name, String matchers) {
    boolean matches = name.isEmpty() || name.equals(series.name());
    Matcher each = MATCHER.matcher(matchers);
    while (each.find()) {
      String label = each.group(1);
      String value =
          label.equals("__name__") ? series.name() : series.labels().getOrDefault(label, "");
      String wanted = each.group(3).replace("\\\\", "\\");
      matches &= each.group(2).equals("=") ? value.equals(wanted) : value.matches(wanted);
    }
    return matches;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
