package io.etcdprobe.export.server;

import com.sun.net.httpserver.HttpExchange;
import io.etcdprobe.core.finding.FindingsSummary;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import io.etcdprobe.core.watch.history.ClusterHistory;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryInterval;
import io.etcdprobe.core.watch.sidecar.SidecarReport;
import io.etcdprobe.core.watch.sidecar.SidecarStatus;
import io.etcdprobe.core.watch.sidecar.SidecarSummary;
import io.etcdprobe.export.html.StatusPage;
import io.etcdprobe.export.html.SummaryPage;
import io.etcdprobe.export.html.Week;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.prometheus.MetricsSummary;
import io.etcdprobe.export.prometheus.SidecarMetrics;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Serves the sidecar's HTTP endpoints. Each response is generated from the latest report. */
final class SidecarPages implements RequestHandler.Site {

  static final int OK = 200;

  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;
  private static final int UNAVAILABLE = 503;

  private final CollectorRegistry registry;
  private final MetricsResponder metrics;
  private final Supplier<@Nullable SidecarReport> latest;
  private final Supplier<History> week;
  private final Supplier<Map<String, Path>> traces;
  private final Supplier<ClusterHistory> history;
  private final Runnable inspect;
  private final Supplier<Map<String, String>> peers;

  /**
   * Creates the sidecar's endpoints.
   *
   * @param week the supplier of the sidecar's history
   * @param traces the supplier of the trace files that exist, by incident ID
   * @param inspect the action that makes the sidecar fetch fresh data from the members. It runs
   *     when a client requests {@code /api/v1/status?inspect}.
   * @param peers the supplier of the URLs of the other sidecars' status pages, by member name
   */
  SidecarPages(
      SidecarMetrics metrics,
      Supplier<@Nullable SidecarReport> latest,
      Supplier<History> week,
      Supplier<Map<String, Path>> traces,
      Supplier<ClusterHistory> history,
      Runnable inspect,
      Supplier<Map<String, String>> peers) {
    this.registry = metrics.registry();
    this.metrics = new MetricsResponder(metrics.registry());
    this.latest = latest;
    this.week = week;
    this.traces = traces;
    this.history = history;
    this.inspect = inspect;
    this.peers = peers;
  }

  @Override
  public Callable<WebResponse> answering(HttpExchange exchange, boolean known) {
    return () -> known ? respond(exchange) : respondToAnyone(exchange);
  }

  /** Tells a remote client without credentials nothing that the metrics don't (decision 0100). */
  private WebResponse respondToAnyone(HttpExchange exchange) throws IOException {
    return switch (WebPage.at(exchange.getRequestURI().getPath())) {
      case null -> respond(exchange);
      case RUNBOOK, METRICS, SUMMARY, HEALTHY, READY -> respond(exchange);
      case START ->
          WebResponse.html(
              new SummaryPage(summary().orElse(null), exchange.getLocalAddress().getPort())
                  .render(),
              StatusPage.CONTENT_SECURITY_POLICY);
      case STATUS, FINDINGS, HEATMAP, HISTORY ->
          WebResponse.plain(
              FORBIDDEN,
              "This needs a login (see web-config), or a request from the sidecar's own node."
                  + " Anyone can read "
                  + WebPage.SUMMARY.path());
    };
  }

  private Optional<SidecarSummary> summary() {
    return MetricsSummary.of(registry);
  }

  private WebResponse respond(HttpExchange exchange) throws IOException {
    return switch (WebPage.at(exchange.getRequestURI().getPath())) {
      case null -> WebResponse.plain(NOT_FOUND, "Page not found.");
      case START -> start(Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), ""));
      case RUNBOOK -> WebResponse.runbook();
      case METRICS -> metrics.to(exchange.getRequestURI(), exchange.getRequestHeaders());
      case STATUS -> {
        if ("inspect".equals(exchange.getRequestURI().getRawQuery())) {
          inspect.run();
        }
        yield json(report -> DocumentType.SIDECAR.line(SidecarStatus.of(report)));
      }
      case FINDINGS ->
          json(report -> DocumentType.FINDINGS.line(FindingsSummary.of(report.watch())));
      case HEATMAP -> json(report -> DocumentType.HEATMAP.line(heatmap(week.get(), report)));
      case HISTORY -> history();
      case SUMMARY ->
          summary()
              .map(each -> WebResponse.json(DocumentType.SUMMARY.line(each)))
              .orElseGet(SidecarPages::noReport);
      case HEALTHY -> WebResponse.plain(OK, "etcd-probe is healthy.");
      case READY ->
          latest.get() == null
              ? WebResponse.plain(UNAVAILABLE, "No report yet.")
              : WebResponse.plain(OK, "etcd-probe is ready.");
    };
  }

  /** Returns the HTML status page. */
  private WebResponse start(String query) {
    SidecarReport report = latest.get();
    History past = week.get();
    StatusPage page =
        new StatusPage(
            report,
            report == null ? null : heatmap(past, report),
            history.get(),
            report == null ? null : new Week(past, report, traces.get(), query),
            Instant.now(),
            WebPage.links(),
            peers.get());
    return WebResponse.html(page.render(), StatusPage.CONTENT_SECURITY_POLICY);
  }

  private static Heatmap heatmap(History past, SidecarReport report) {
    return past.heatmap(report.member(), report.timing().timing(), report.probe());
  }

  /** Returns the history without the histograms, which the heat map has. */
  private WebResponse history() throws IOException {
    if (latest.get() == null) {
      return noReport();
    }
    History past = week.get();
    return WebResponse.of(
        OK,
        WebResponse.JSON,
        DocumentType.HISTORY.bytes(
            new History(
                past.time(),
                past.intervals().stream().map(HistoryInterval::withoutCounts).toList(),
                past.records())));
  }

  /**
   * Returns a JSON response, or a 503 error if there is no report yet.
   *
   * @param line the function that converts the latest report to a JSON document
   */
  private WebResponse json(Function<SidecarReport, String> line) {
    SidecarReport report = latest.get();
    return report == null ? noReport() : WebResponse.json(line.apply(report));
  }

  private static WebResponse noReport() {
    return WebResponse.of(UNAVAILABLE, WebResponse.JSON, "{\"error\":\"no report yet\"}\n");
  }
}
