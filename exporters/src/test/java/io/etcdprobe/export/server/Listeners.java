package io.etcdprobe.export.server;

import com.sun.net.httpserver.HttpServer;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.common.timing.NanoClock;
import io.etcdprobe.core.watch.history.ClusterHistory;
import io.etcdprobe.core.watch.sidecar.SidecarReport;
import io.etcdprobe.export.Weeks;
import io.etcdprobe.export.prometheus.SidecarMetrics;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Starts test listeners that serve a given report, and sends requests to them. */
public final class Listeners {

  private static final Duration TIMEOUT = Duration.ofSeconds(40);

  /** A clock that runs 60 times faster than real time, so that files are reloaded every 50ms. */
  private static final NanoClock FAST = () -> 60 * System.nanoTime();

  private Listeners() {}

  /** Starts a listener on a free port. */
  public static HttpListener open(@Nullable Path webConfig, @Nullable SidecarReport report)
      throws ListenException {
    return open(webConfig, report, HttpListener.limits());
  }

  /** Starts a listener with the given limits on a free port. */
  static HttpListener open(
      @Nullable Path webConfig, @Nullable SidecarReport report, ServerLimits limits)
      throws ListenException {
    SidecarMetrics metrics = new SidecarMetrics(ElectionTiming.DEFAULT);
    if (report != null) {
      metrics.update(report);
    }
    ListenOptions options = new ListenOptions("127.0.0.1", 0, webConfig);
    return HttpListener.start(
        options,
        WebConfigReloader.of(webConfig, FAST, InstantSource.system()),
        new SidecarPages(
            metrics,
            () -> report,
            Weeks::full,
            Map::of,
            ClusterHistory::new,
            () -> {},
            () -> Map.of("m2", "http://10.0.0.2:9579/")),
        limits);
  }

  public static String url(HttpListener listener, String path) {
    return "http://127.0.0.1:" + listener.address().getPort() + path;
  }

  static HttpResponse<String> get(HttpListener listener, String path, String... headers)
      throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(
          request(url(listener, path), headers).build(), HttpResponse.BodyHandlers.ofString());
    }
  }

  static HttpRequest.Builder request(String url, String... headers) {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url)).timeout(TIMEOUT);
    if (headers.length > 0) {
      request.headers(headers);
    }
    return request;
  }

  /**
   * Creates a plain JDK HTTP server on the loopback address. Applies {@code ServerLimits} first,
   * because the JDK reads its limits only once per process and later tests depend on them.
   */
  public static HttpServer plainServer() throws IOException {
    ServerLimits.of(Runtime.getRuntime().maxMemory()).set();
    return HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  }
}
