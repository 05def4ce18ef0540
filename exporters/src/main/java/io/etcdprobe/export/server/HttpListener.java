package io.etcdprobe.export.server;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.etcdprobe.core.watch.fleet.FleetReport;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import io.etcdprobe.core.watch.history.ClusterHistory;
import io.etcdprobe.core.watch.sidecar.SidecarReport;
import io.etcdprobe.export.html.RecordingPage;
import io.etcdprobe.export.prometheus.FleetMetrics;
import io.etcdprobe.export.prometheus.SidecarMetrics;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * Serves the pages at {@link #paths} over HTTP; see {@code docs/reference/listener.md}.
 *
 * <p>A client occupies a virtual thread and a connection, for at most five seconds while it sends
 * its request and thirty seconds for the answer. It never occupies the thread that makes the
 * answers. {@link ServerLimits} has their largest number. There are three platform threads, all
 * daemons: the JDK's dispatcher, one that makes answers and one that checks passwords. The last two
 * exist only while there is work. The JDK adds two timers.
 *
 * <p>The JDK's server reads its limits from system properties once per process. These limits apply
 * if this is the first such server of the process. Limits that the user has set are kept.
 */
public final class HttpListener implements AutoCloseable {

  /** Connections accepted by the system but not yet by the server. */
  private static final int BACKLOG = 64;

  private static final int ANSWERS_WAITING = 64;

  /** The kernel's text for EADDRNOTAVAIL. */
  private static final String NO_SUCH_ADDRESS = "Cannot assign requested address";

  private final HttpServer server;
  private final WebConfigReloader access;
  private final Worker answers = new Worker("etcd-probe-http", ANSWERS_WAITING);
  private final PasswordVerifier passwords;
  private final ServerLimits limits;
  private final ExchangeExecutor clients;

  private HttpListener(HttpServer server, WebConfigReloader access, ServerLimits limits) {
    this.server = server;
    this.access = access;
    this.limits = limits;
    this.passwords = new PasswordVerifier(limits.passwordChecks());
    this.clients = new ExchangeExecutor(limits.exchanges());
  }

  /**
   * Begins to listen.
   *
   * @param metrics for {@code /metrics}
   * @param latest the latest report, null before the first; called for each request
   * @param heatmap the fdatasyncs of the last day, for a report; called for each page that shows
   *     them
   * @param history the recent latencies, for the charts
   * @param inspect has the watch take new readings; called for {@code /api/v1/status?inspect}
   * @throws ListenException if the address or the web configuration cannot be used
   */
  public static HttpListener start(
      ListenOptions options,
      SidecarMetrics metrics,
      Supplier<@Nullable SidecarReport> latest,
      Function<SidecarReport, Heatmap> heatmap,
      Supplier<ClusterHistory> history,
      Runnable inspect)
      throws ListenException {
    return start(
        options,
        WebConfigReloader.of(options.webConfig()),
        new SidecarPages(metrics, latest, heatmap, history, inspect),
        limits());
  }

  /**
   * Begins to listen, with the pages of many clusters.
   *
   * @param metrics for {@code /metrics}
   * @param latest the latest report
   * @param heatmaps the fdatasyncs of a cluster in the last day, by its name; null if it is not
   *     watched
   * @param histories the recent latencies and statuses of a cluster, by its name
   * @param judge evaluates the targets of a scraper
   * @throws ListenException if the address or the web configuration cannot be used
   */
  public static HttpListener start(
      ListenOptions options,
      FleetMetrics metrics,
      Supplier<FleetReport> latest,
      Function<String, @Nullable Heatmap> heatmaps,
      Function<String, ClusterHistory> histories,
      TargetJudge judge)
      throws ListenException {
    return start(
        options,
        WebConfigReloader.of(options.webConfig()),
        new FleetPages(metrics, latest, heatmaps, histories, judge),
        limits());
  }

  /**
   * Starts to listen, with the status page of a replayed trace.
   *
   * @param latest the current page, or null before the first; called for each request
   * @throws ListenException if the address cannot be used
   */
  public static HttpListener start(ListenOptions options, Supplier<@Nullable RecordingPage> latest)
      throws ListenException {
    return start(
        options, WebConfigReloader.of(options.webConfig()), new RecordingPages(latest), limits());
  }

  static ServerLimits limits() {
    return ServerLimits.of(Runtime.getRuntime().maxMemory());
  }

  /** Begins to listen, with any pages and limits. */
  static HttpListener start(
      ListenOptions options,
      WebConfigReloader access,
      RequestHandler.Site site,
      ServerLimits limits)
      throws ListenException {
    limits.set();
    InetSocketAddress address = address(options);
    HttpListener listener = new HttpListener(listening(options, address, access), access, limits);
    listener.open(site);
    return listener;
  }

  /**
   * Checks the web configuration and its files, without listening.
   *
   * @throws ListenException if the configuration or the address cannot be used
   */
  public static void check(ListenOptions options) throws ListenException {
    WebConfigReloader.of(options.webConfig());
    address(options);
  }

  /** The paths of all pages: {@code /metrics} and others. */
  public static List<String> paths() {
    return Arrays.stream(WebPage.values()).map(WebPage::path).toList();
  }

  private static InetSocketAddress address(ListenOptions options) throws ListenException {
    if (options.host().isEmpty()) {
      return new InetSocketAddress(options.port());
    }
    try {
      return new InetSocketAddress(InetAddress.getByName(options.host()), options.port());
    } catch (UnknownHostException unknown) {
      throw new ListenException(
          "cannot listen on " + options.address() + ": unknown host", true, unknown);
    }
  }

  private static HttpServer listening(
      ListenOptions options, InetSocketAddress address, WebConfigReloader access)
      throws ListenException {
    try {
      if (access.now().tls() == null) {
        return HttpServer.create(address, BACKLOG);
      }
      HttpsServer server = HttpsServer.create(address, BACKLOG);
      server.setHttpsConfigurator(new Greeting(access));
      return server;
    } catch (BindException refused) {
      throw new ListenException(
          "cannot listen on " + options.address() + ": " + why(refused, options.port()),
          String.valueOf(refused.getMessage()).contains(NO_SUCH_ADDRESS),
          refused);
    } catch (IOException refused) {
      throw new ListenException(
          "cannot listen on " + options.address() + ": " + refused.getMessage(), false, refused);
    }
  }

  /** The meaning of the system's message, or else the message itself. */
  private static String why(BindException refused, int port) {
    String message = String.valueOf(refused.getMessage());
    if (message.contains("Address already in use")) {
      return "the port is in use. Find the program with ss -ltnp 'sport = :" + port + "'";
    }
    if (message.contains(NO_SUCH_ADDRESS)) {
      return "this machine has no such address";
    }
    return message.contains("Permission denied") ? "only root may use this port" : message;
  }

  private void open(RequestHandler.Site site) {
    server.createContext(
        "/", new RequestHandler(access, site, answers, passwords, clients, limits.answerBytes()));
    server.setExecutor(clients);
    Thread starter =
        Thread.ofPlatform().daemon().name("etcd-probe-http-start").unstarted(server::start);
    starter.start();
    boolean interrupted = false;
    while (true) {
      try {
        // A thread inherits from its starter whether it is a daemon. So a daemon starts the server.
        starter.join();
        break;
      } catch (InterruptedException later) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** The address and port where it listens. */
  public InetSocketAddress address() {
    return server.getAddress();
  }

  /**
   * Present problems with the web configuration and its files, one line each: invalid files, for
   * which the last valid content stays in use, or an expired certificate. Checks the files again if
   * due.
   */
  public List<String> notices() {
    return access.notices();
  }

  /** Stops at once, also in the middle of requests. */
  @Override
  public void close() {
    server.stop(0);
    clients.close();
    answers.close();
    passwords.close();
  }

  /** Configures TLS for each client by the present web configuration. */
  private static final class Greeting extends HttpsConfigurator {

    private final WebConfigReloader access;

    Greeting(WebConfigReloader access) {
      super(RotatingTls.of(() -> context(access)));
      this.access = access;
    }

    private static SSLContext context(WebConfigReloader access) {
      TlsIdentity tls = access.now().tls();
      if (tls == null) {
        throw new IllegalStateException("the TLS configuration was removed while listening");
      }
      return tls.context();
    }

    @Override
    public void configure(HttpsParameters parameters) {
      WebConfig.Tls tls = access.now().config().tls();
      if (tls == null) {
        throw new IllegalStateException("the TLS configuration was removed while listening");
      }
      SSLParameters ssl = getSSLContext().getDefaultSSLParameters();
      ssl.setProtocols(tls.protocols().toArray(String[]::new));
      if (tls.clientAuth().needed()) {
        ssl.setNeedClientAuth(true);
      } else if (tls.clientAuth().requested()) {
        ssl.setWantClientAuth(true);
      }
      parameters.setSSLParameters(ssl);
    }
  }
}
