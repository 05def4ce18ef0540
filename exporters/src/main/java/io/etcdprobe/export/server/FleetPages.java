package io.etcdprobe.export.server;

import com.sun.net.httpserver.HttpExchange;
import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.core.watch.fleet.FleetReport;
import io.etcdprobe.core.watch.fleet.FleetSummary;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import io.etcdprobe.core.watch.history.ClusterHistory;
import io.etcdprobe.export.html.ClusterPage;
import io.etcdprobe.export.html.FleetPage;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.prometheus.FleetMetrics;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Serves the HTTP endpoints for a fleet of clusters. See {@code docs/reference/fleet.md}. */
final class FleetPages implements RequestHandler.Site {

  private static final int NOT_FOUND = 404;
  private static final int UNAVAILABLE = 503;

  private final MetricsResponder metrics;
  private final Supplier<FleetReport> latest;
  private final Function<String, @Nullable Heatmap> heatmaps;
  private final Function<String, ClusterHistory> histories;

  FleetPages(
      FleetMetrics metrics,
      Supplier<FleetReport> latest,
      Function<String, @Nullable Heatmap> heatmaps,
      Function<String, ClusterHistory> histories) {
    this.metrics = new MetricsResponder(metrics.registry());
    this.latest = latest;
    this.heatmaps = heatmaps;
    this.histories = histories;
  }

  @Override
  public Callable<WebResponse> answering(HttpExchange exchange) {
    Query query = new Query(exchange.getRequestURI());
    String path = String.valueOf(exchange.getRequestURI().getPath());
    return switch (path) {
      case "/" -> () -> overview(query.first("q"));
      case "/cluster" -> () -> cluster(query.first("name"));
      case "/runbook" -> WebResponse::runbook;
      case "/metrics" -> () -> metrics.to(exchange.getRequestURI(), exchange.getRequestHeaders());
      case "/api/v1/clusters" -> () -> json(query.all("name"));
      case "/api/v1/heatmap" -> () -> heatmap(query.first("name"));
      case "/-/healthy" -> () -> WebResponse.plain(SidecarPages.OK, "etcd-probe is healthy.");
      case "/-/ready" -> this::ready;
      default -> () -> WebResponse.plain(NOT_FOUND, "Page not found.");
    };
  }

  private WebResponse overview(String search) {
    return WebResponse.html(
        new FleetPage(latest.get(), histories, search, Instant.now()).render(),
        FleetPage.CONTENT_SECURITY_POLICY);
  }

  private WebResponse cluster(String name) {
    return latest
        .get()
        .cluster(name)
        .map(found ->
            WebResponse.html(
                new ClusterPage(found, heatmaps.apply(name), histories.apply(name), Instant.now())
                    .render(),
                ClusterPage.CONTENT_SECURITY_POLICY))
        .orElseGet(() -> WebResponse.plain(NOT_FOUND, "Cluster not found."));
  }

  private WebResponse json(List<String> names) {
    FleetReport report = latest.get();
    List<ClusterState> wanted =
        names.isEmpty()
            ? report.clusters()
            : report.clusters().stream().filter(found -> names.contains(found.name())).toList();
    return WebResponse.json(
        DocumentType.FLEET.line(FleetSummary.of(new FleetReport(report.time(), wanted))));
  }

  private WebResponse heatmap(String name) {
    Heatmap found = heatmaps.apply(name);
    return found == null
        ? WebResponse.plain(NOT_FOUND, "Cluster not found.")
        : WebResponse.json(DocumentType.HEATMAP.line(found));
  }

  private WebResponse ready() {
    FleetReport report = latest.get();
    boolean judged =
        report.clusters().stream().anyMatch(found -> found.report() != null)
            || report.clusters().stream().noneMatch(found -> found.error().isEmpty());
    return report.clusters().isEmpty() || judged
        ? WebResponse.plain(SidecarPages.OK, "etcd-probe is ready.")
        : WebResponse.plain(UNAVAILABLE, "No report yet.");
  }
}
