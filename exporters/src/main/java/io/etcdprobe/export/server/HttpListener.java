package io.etcdprobe.export.server;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.etcdprobe.core.watch.history.ClusterHistory;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.sidecar.SidecarReport;
import io.etcdprobe.export.html.RecordingPage;
import io.etcdprobe.export.prometheus.SidecarMetrics;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * Serves the endpoints listed in {@link #paths} over HTTP. See {@code docs/reference/listener.md}.
 *
 * <p>Each client uses one virtual thread and one connection. A client has at most 5s to send its
 * request and 30s to receive the response. A client never blocks the thread that generates
 * responses. {@link ServerLimits} defines the maximum number of clients.
 *
 * <p>The listener uses three daemon platform threads. One is the JDK's dispatcher, one generates
 * responses, and one checks passwords. The last two exist only while they have work. The JDK adds
 * two timer threads.
 *
 * <p>The JDK's HTTP server reads its limits from system properties, and it does so only once per
 * process. The limits therefore apply only if this is the first JDK HTTP server in the process.
 * Properties that the user has set are not overridden.
 */
public final class HttpListener implements AutoCloseable {

  /** The maximum number of connections that the kernel queues until the server accepts them. */
  private static final int BACKLOG = 64;

  private static final int MAX_QUEUED_RESPONSES = 64;

  /** The operating system's error message for EADDRNOTAVAIL. */
  private static final String NO_SUCH_ADDRESS = "Cannot assign requested address";

  private static final String IN_USE = "Address already in use";

  private final HttpServer server;
  private final WebConfigReloader access;
  private final Worker responseWorker = new Worker("etcd-probe-http", MAX_QUEUED_RESPONSES);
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
   * Starts a listener that serves the sidecar's endpoints.
   *
   * @param metrics the metrics to serve at {@code /metrics}
   * @param latest the supplier of the latest report. It is called for each request, and it returns
   *     null if there is no report yet.
   * @param week the supplier of the sidecar's history. It must not wait for a disk.
   * @param traces the supplier of the trace files that exist, by incident ID. It must not wait for
   *     a disk either.
   * @param history the supplier of the recent latencies that the charts show
   * @param inspect the action that makes the sidecar fetch fresh data from the members. It runs
   *     when a client requests {@code /api/v1/status?inspect}.
   * @param peers the supplier of the URLs of the other sidecars' status pages, by member name
   * @throws ListenException if the address or the web configuration cannot be used
   */
  public static HttpListener start(
      ListenOptions options,
      SidecarMetrics metrics,
      Supplier<@Nullable SidecarReport> latest,
      Supplier<History> week,
      Supplier<Map<String, Path>> traces,
      Supplier<ClusterHistory> history,
      Runnable inspect,
      Supplier<Map<String, String>> peers)
      throws ListenException {
    return start(
        options,
        WebConfigReloader.of(options.webConfig()),
        new SidecarPages(metrics, latest, week, traces, history, inspect, peers),
        limits());
  }

  /**
   * Starts a listener for the replay of a recorded cluster. The listener serves the status page.
   *
   * @param latest the supplier of the current page. It is called for each request, and it returns
   *     null until the first page is ready.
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

  /** Starts a listener with the given endpoints and limits. */
  static HttpListener start(
      ListenOptions options,
      WebConfigReloader access,
      RequestHandler.Site site,
      ServerLimits limits)
      throws ListenException {
    HttpsConfigurator tls =
        access.now().tls() == null ? null : new ReloadingHttpsConfigurator(access);
    return start(options, access, tls, site, limits);
  }

  /** Starts a listener, which uses TLS unless {@code tls} is null. */
  static HttpListener start(
      ListenOptions options,
      WebConfigReloader access,
      @Nullable HttpsConfigurator tls,
      RequestHandler.Site site,
      ServerLimits limits)
      throws ListenException {
    limits.set();
    InetSocketAddress address = address(options);
    HttpListener listener = new HttpListener(listening(options, address, tls), access, limits);
    listener.open(site);
    return listener;
  }

  /**
   * Validates the address, the web configuration and the files that it references, without starting
   * a listener.
   *
   * @throws ListenException if the configuration or the address cannot be used
   */
  public static void check(ListenOptions options) throws ListenException {
    WebConfigReloader.of(options.webConfig());
    address(options);
  }

  /** Returns the paths of all endpoints, such as {@code /metrics}. */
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
      ListenOptions options, InetSocketAddress address, @Nullable HttpsConfigurator tls)
      throws ListenException {
    try {
      if (tls == null) {
        return HttpServer.create(address, BACKLOG);
      }
      HttpsServer server = HttpsServer.create(address, BACKLOG);
      server.setHttpsConfigurator(tls);
      return server;
    } catch (BindException refused) {
      throw new ListenException(
          "cannot listen on "
              + options.address()
              + ": "
              + explainBindError(refused, options.port()),
          Stream.of(NO_SUCH_ADDRESS, IN_USE)
              .anyMatch(String.valueOf(refused.getMessage())::contains),
          refused);
    } catch (IOException refused) {
      throw new ListenException(
          "cannot listen on " + options.address() + ": " + refused.getMessage(), false, refused);
    }
  }

  /**
   * Translates a known bind error into a helpful message. Returns any other error message
   * unchanged.
   */
  private static String explainBindError(BindException refused, int port) {
    String message = String.valueOf(refused.getMessage());
    if (message.contains(IN_USE)) {
      return "the port is in use. Find the program with ss -ltnp 'sport = :" + port + "'";
    }
    if (message.contains(NO_SUCH_ADDRESS)) {
      return "this machine has no such address";
    }
    return message.contains("Permission denied") ? "only root may use this port" : message;
  }

  private void open(RequestHandler.Site site) {
    server.createContext(
        "/",
        new RequestHandler(access, site, responseWorker, passwords, clients, limits.answerBytes()));
    server.setExecutor(clients);
    Thread starter =
        Thread.ofPlatform().daemon().name("etcd-probe-http-start").unstarted(server::start);
    starter.start();
    boolean interrupted = false;
    while (true) {
      try {
        // Start the server from a daemon thread, because the server's own threads then become
        // daemon threads too. Wait here until the server has started.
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

  /** Returns whether the listener uses TLS. */
  public boolean secure() {
    return server instanceof HttpsServer;
  }

  /** Returns the address and port that the listener is bound to. */
  public InetSocketAddress address() {
    return server.getAddress();
  }

  /**
   * Returns the current problems with the web configuration and its files, one per line. A problem
   * is an expired certificate or an invalid file. While a file is invalid, its last valid content
   * stays in use. Rereads the files first if they have not been checked in the last few seconds.
   */
  public List<String> notices() {
    return access.notices();
  }

  /** Stops the listener immediately, aborting any requests in progress. */
  @Override
  public void close() {
    server.stop(0);
    clients.close();
    responseWorker.close();
    passwords.close();
  }

  /** Configures TLS for each connection from the current web configuration. */
  private static final class ReloadingHttpsConfigurator extends HttpsConfigurator {

    private final WebConfigReloader access;

    ReloadingHttpsConfigurator(WebConfigReloader access) {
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
