package io.etcdprobe.export.server;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsExchange;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates a client and sends the response. Each request runs on its own virtual thread. That
 * thread may wait for the client until one of the server's timeouts expires. CPU-intensive work is
 * passed to worker threads, which handle one request at a time.
 */
final class RequestHandler implements HttpHandler {

  private static final int UNAUTHORIZED = 401;
  private static final Pattern LOCAL_HOST =
      Pattern.compile("(?i)(?:localhost|[\\d.]+|\\[[\\p{XDigit}:.]+])(?::\\d+)?");

  private static final int MISDIRECTED = 421;
  private static final int METHOD_NOT_ALLOWED = 405;
  private static final int ERROR = 500;
  private static final int CHUNK_BYTES = 16 << 10;
  private static final int BUSY = 503;

  private static final Map<String, String> ALWAYS =
      Map.of(
          "Cache-Control", "no-store",
          "X-Content-Type-Options", "nosniff",
          "X-Frame-Options", "deny",
          "Referrer-Policy", "no-referrer");

  private static final String TOO_MANY = "Too many requests at once.";
  private static final String ENDING = "etcd-probe is stopping.";

  /** The set of endpoints that a listener serves. */
  interface Site {

    /**
     * Returns the task that builds the response to a GET request. This method runs on the client's
     * own thread and may block. The task runs on a thread that all clients share, so it must not
     * block.
     *
     * @param known whether the client is on this machine, or has a valid password or certificate
     */
    Callable<WebResponse> answering(HttpExchange exchange, boolean known)
        throws InterruptedException;
  }

  private final WebConfigReloader access;
  private final Site site;
  private final Worker responseWorker;
  private final PasswordVerifier passwords;
  private final ExchangeExecutor exchanges;
  private final long maxBytes;

  /** The total size in bytes of all responses that are currently being sent. */
  private final AtomicLong bytes = new AtomicLong();

  /**
   * Creates a handler.
   *
   * @param exchanges the executor that runs this handler
   * @param maxBytes the limit for the total size of all responses that are being sent at the same
   *     time. A larger response is allowed if no other response is being sent.
   */
  RequestHandler(
      WebConfigReloader access,
      Site site,
      Worker responseWorker,
      PasswordVerifier passwords,
      ExchangeExecutor exchanges,
      long maxBytes) {
    this.access = access;
    this.site = site;
    this.responseWorker = responseWorker;
    this.passwords = passwords;
    this.exchanges = exchanges;
    this.maxBytes = maxBytes;
  }

  @Override
  public void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      WebConfigReloader.State state = access.now();
      WebResponse response = response(exchange, state);
      exchanges.sending();
      int length = response.body().length;
      long sending = bytes.addAndGet(length);
      try {
        boolean fits = sending <= maxBytes || sending == length;
        send(exchange, state.config(), fits ? response : busy(TOO_MANY));
      } finally {
        bytes.addAndGet(-length);
      }
    }
  }

  private WebResponse response(HttpExchange exchange, WebConfigReloader.State state) {
    // The request is complete, and the client is now waiting for the server. Tell the executor, so
    // that it does not cancel the request during a slow password check.
    exchanges.requestReceived();
    if (misdirected(exchange)) {
      return WebResponse.plain(MISDIRECTED, "Use localhost or an IP address as the host name.");
    }
    WebResponse refusal = refusal(exchange, state.users());
    if (refusal != null) {
      return refusal;
    }
    return switch (exchange.getRequestMethod()) {
      case "GET", "HEAD" -> handleGet(exchange, isKnown(exchange, state));
      default ->
          WebResponse.plain(METHOD_NOT_ALLOWED, "Only GET and HEAD are allowed.")
              .with("Allow", "GET, HEAD");
    };
  }

  /**
   * Returns whether a request to a loopback listener names another host. Any web site can point its
   * own name at 127.0.0.1, and a browser then lets it read our pages. With TLS, the browser
   * refuses.
   */
  private static boolean misdirected(HttpExchange exchange) {
    InetSocketAddress own = exchange.getHttpContext().getServer().getAddress();
    String host = exchange.getRequestHeaders().getFirst("Host");
    return own.getAddress().isLoopbackAddress()
        && !(exchange instanceof HttpsExchange)
        && host != null
        && !LOCAL_HOST.matcher(host).matches();
  }

  /** Returns whether a client that was not refused is on this machine, or has logged in. */
  private static boolean isKnown(HttpExchange exchange, WebConfigReloader.State state) {
    WebConfig.Tls tls = state.config().tls();
    return Clients.isLocal(exchange)
        || !state.users().none()
        || (tls != null && tls.clientAuth().verified() && !Clients.chain(exchange).isEmpty());
  }

  private WebResponse handleGet(HttpExchange exchange, boolean known) {
    try {
      return done(responseWorker, site.answering(exchange, known));
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
      return busy(ENDING);
    }
  }

  /**
   * Returns the response for a client without a valid password. Returns null if the client is
   * authorized.
   */
  private @Nullable WebResponse refusal(HttpExchange exchange, Users users) {
    if (users.none()) {
      return null;
    }
    BasicCredentials basicCredentials =
        BasicCredentials.of(exchange.getRequestHeaders().getFirst("Authorization"));
    if (basicCredentials == null) {
      return unauthorized();
    }
    try {
      return switch (passwords.check(users, basicCredentials)) {
        case RIGHT -> null;
        case WRONG -> unauthorized();
        case null -> busy(TOO_MANY);
      };
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
      return busy(ENDING);
    }
  }

  /**
   * Returns a 503 response for an overloaded server. The response closes the connection to make
   * room for a waiting client.
   */
  private static WebResponse busy(String line) {
    return WebResponse.plain(BUSY, line).with("Retry-After", "5").with("Connection", "close");
  }

  private static WebResponse unauthorized() {
    return WebResponse.plain(UNAUTHORIZED, "A user name and password are required.");
  }

  private static WebResponse done(Worker worker, Callable<WebResponse> work) {
    Future<WebResponse> result;
    try {
      result = worker.submit(work);
    } catch (RejectedExecutionException full) {
      return busy(TOO_MANY);
    }
    try {
      return result.get();
    } catch (ExecutionException defect) {
      return WebResponse.plain(ERROR, "Cannot render this page: " + defect.getCause());
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
      return busy(ENDING);
    }
  }

  private static void send(HttpExchange exchange, WebConfig config, WebResponse response)
      throws IOException {
    Headers headers = exchange.getResponseHeaders();
    ALWAYS.forEach(headers::set);
    response.headers().forEach(headers::set);
    if (response.status() == UNAUTHORIZED) {
      headers.set("WWW-Authenticate", "Basic realm=\"etcd-probe\", charset=\"UTF-8\"");
    }
    config.headers().forEach(headers::set);
    if (exchange.getRequestMethod().equals("HEAD")) {
      headers.set("Content-Length", Integer.toString(response.body().length));
      exchange.sendResponseHeaders(response.status(), -1);
      return;
    }
    exchange.sendResponseHeaders(response.status(), response.body().length);
    // Closing the stream sends the last part of the body, so it can block on a slow client just as
    // write() can.
    try (OutputStream body = exchange.getResponseBody()) {
      // The JDK copies each write into a buffer of twice its size, which the connection keeps.
      byte[] bytes = response.body();
      for (int from = 0; from < bytes.length; from += CHUNK_BYTES) {
        body.write(bytes, from, Math.min(CHUNK_BYTES, bytes.length - from));
      }
    }
  }
}
