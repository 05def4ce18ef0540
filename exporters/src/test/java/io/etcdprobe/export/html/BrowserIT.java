package io.etcdprobe.export.html;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.etcdprobe.core.watch.history.ClusterHistory;
import io.etcdprobe.core.watch.sidecar.SidecarReport;
import io.etcdprobe.export.Heatmaps;
import io.etcdprobe.export.Histories;
import io.etcdprobe.export.SidecarReports;
import io.etcdprobe.export.WatchReports;
import io.etcdprobe.export.Weeks;
import io.etcdprobe.export.server.HttpListener;
import io.etcdprobe.export.server.Listeners;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Loads the status page in a real browser. etcd-probe's own HTTP server serves the page, with the
 * real Content-Security-Policy.
 */
@Nightly
class BrowserIT {

  @TempDir(cleanup = CleanupMode.NEVER)
  private Path directory;

  @BeforeAll
  static void needChromium() {
    Require.programs("chromium");
  }

  @Test
  void showsCriticalFindingWithoutBrowserErrors() throws Exception {
    try (HttpListener listener = Listeners.open(null, SidecarReports.critical())) {
      Chromium.Shown shown = Chromium.show(Listeners.url(listener, "/"), directory);

      assertThat(shown.document())
          .contains("CRITICAL", "disk stalls", "Next", "1.02s", "election 900ms")
          .contains("class=\"bar risk\"");
      assertThat(shown.log()).doesNotContain("CONSOLE", "Refused", "ERR_");
    }
  }

  @Test
  void doesNotExecuteScriptsInMaliciousMemberNames() throws Exception {
    try (HttpListener listener =
        Listeners.open(
            null,
            SidecarReports.named(
                "</title></style><script>document.title='owned'</script>",
                "<img src=http://127.0.0.1:1/x onerror=document.title='owned'>"))) {
      Chromium.Shown shown = Chromium.show(Listeners.url(listener, "/"), directory);

      assertThat(shown.document())
          .contains("&lt;script&gt;document.title='owned'&lt;/script&gt;")
          .containsOnlyOnce("<script")
          .doesNotContain("<title>owned", "<img");
      assertThat(shown.log()).doesNotContain("CONSOLE", "Refused", "ERR_");
    }
  }

  /**
   * Runs all checks in one browser session, because starting the browser takes most of the time.
   */
  @Test
  void showsKeyContentWithoutScrollingAndRefreshesInPlace() throws Exception {
    ClusterHistory history = Histories.troubled();
    String healthy = status(SidecarReports.healthy(), Histories.healthy(5));
    String critical = status(SidecarReports.critical(), history);
    AtomicInteger requests = new AtomicInteger();
    HttpServer server = Listeners.plainServer();
    serve(server, "/healthy", () -> healthy);
    serve(server, "/critical", () -> critical);
    serve(server, "/hostile", () -> status(SidecarReports.hostile(), history));

    serve(server, "/runbook", () -> Runbook.bundled().render());
    // The third response is empty. This simulates a sidecar that has exited while a proxy in front
    // of it still responds.
    serve(
        server,
        "/changing",
        () -> List.of(healthy, critical, "").get(Math.min(2, requests.getAndIncrement())));
    serve(server, "/frames", () -> StyleSheet.read(BrowserIT.class, "frames.html"));
    server.start();
    try {
      String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/frames";

      String document = Chromium.show(url, directory, "--virtual-time-budget=14000").document();

      for (int width : new int[] {400, 1400}) {
        for (String page : List.of("healthy", "critical", "hostile", "runbook")) {
          assertThat(document).contains(page + " " + width + " scrolls sideways: false");
        }
        for (String page : List.of("healthy", "critical")) {
          assertThat(document).contains(page + " " + width + " is above the fold: true");
        }
      }
      assertThat(document)
          .contains(
              "refreshed to CRITICAL m2: disk stalls", "still open: disk", "section moved by 0px")
          .contains("offline notice shown: true");
    } finally {
      server.stop(0);
    }
  }

  private static String status(SidecarReport report, ClusterHistory history) {
    return new StatusPage(
            report,
            Heatmaps.day(),
            history,
            new Week(Weeks.quiet(), report, Map.of(), ""),
            WatchReports.NOW,
            Map.of(),
            Map.of())
        .render();
  }

  /**
   * Serves a page from a plain HTTP server, because etcd-probe's own HTTP server does not allow its
   * pages to be shown in a frame.
   */
  private static void serve(HttpServer server, String path, Supplier<String> page) {
    server.createContext(
        path,
        exchange -> {
          try (exchange) {
            byte[] body = page.get().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "text/html; charset=utf-8");
            if (path.equals("/changing")) {
              exchange
                  .getResponseHeaders()
                  .set(
                      "Content-Security-Policy",
                      StatusPage.CONTENT_SECURITY_POLICY.replace("frame-ancestors 'none'", ""));
            }
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(body);
          }
        });
  }
}
