package io.etcdprobe.lab.kubernetes;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import javax.net.ssl.SSLContext;

/**
 * Sends 10 writes, one GET and one LIST per second. The requests go to the API servers in turn.
 * Each request is sent on schedule, even if earlier requests have no response yet. Failed requests
 * are not retried.
 */
final class ApiLoad implements AutoCloseable {

  /**
   * The request timeout. It exceeds the API server's own 60s limit, so the server fails a slow
   * request before the client does.
   */
  static final Duration TIMEOUT = Duration.ofSeconds(65);

  private static final int WRITES_PER_SECOND = 10;

  /**
   * The number of ConfigMaps that are written in turn. Each is written once every 35s. An API
   * server aborts a write after 34s, so two writes to the same ConfigMap never overlap.
   */
  private static final int OBJECTS = 35 * WRITES_PER_SECOND;

  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
  private static final ObjectMapper JSON = new ObjectMapper();

  private final RequestLog writes = new RequestLog();
  private final RequestLog reads = new RequestLog();
  private final AtomicLong acknowledged = new AtomicLong();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("api-load").factory());
  private final List<String> servers;
  private final HttpClient http;

  private interface Request {
    void send() throws IOException, InterruptedException;
  }

  /**
   * Creates the load without starting it.
   *
   * @param servers the URLs of the API servers
   */
  ApiLoad(List<String> servers, SSLContext tls) {
    this.servers = servers;
    http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(tls).build();
  }

  /**
   * Returns whether an API server is ready and has created the "default" namespace. The test
   * requests need this namespace.
   */
  boolean ready(int server) throws InterruptedException {
    try {
      send(server, "GET", "/readyz", "");
      send(server, "GET", "/api/v1/namespaces/default", "");
      return true;
    } catch (IOException notYet) {
      return false;
    }
  }

  /** Creates the ConfigMaps that the requests use, and starts sending requests. */
  void start() throws IOException, InterruptedException {
    for (int number = 0; number < OBJECTS; number++) {
      send(number, "POST", CONFIG_MAPS, configMap(number, 0));
    }
    every(1000 / WRITES_PER_SECOND, number -> record(writes, number, () -> write(number)));
    every(
        1000,
        number ->
            record(reads, number, () -> send(number, "GET", CONFIG_MAPS + "/" + name(number), "")));
    every(1000, number -> record(reads, number + 1, () -> list(number + 1)));
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The future is unused. close() stops the task.
  private void every(long millis, LongConsumer action) {
    AtomicLong count = new AtomicLong();
    timer.scheduleAtFixedRate(
        () -> action.accept(count.incrementAndGet()), 0, millis, TimeUnit.MILLISECONDS);
  }

  private void record(RequestLog log, long turn, Request request) {
    long sent = System.nanoTime();
    log.sent(sent);
    Thread.startVirtualThread(() -> {
      String error = null;
      try {
        request.send();
      } catch (IOException | InterruptedException failed) {
        error = failed.getMessage() == null ? failed.toString() : failed.getMessage();
      }
      log.ended(new ApiRequest(server(turn), sent, System.nanoTime(), error));
    });
  }

  private void write(long number) throws IOException, InterruptedException {
    send(number, "PUT", CONFIG_MAPS + "/" + name(number), configMap(number, number));
    acknowledged.accumulateAndGet(number, Math::max);
  }

  /**
   * Sends a LIST request for the ConfigMap that was written most recently. Only acknowledged writes
   * count. A consistent LIST must include that write.
   */
  private void list(long server) throws IOException, InterruptedException {
    long written = acknowledged.get();
    String list =
        send(server, "GET", CONFIG_MAPS + "?fieldSelector=metadata.name%3D" + name(written), "");
    if (JSON.readTree(list).at("/items/0/data/write").asLong() < written) {
      throw new IOException("a LIST missed an acknowledged write");
    }
  }

  private static String name(long number) {
    return "load-" + number % OBJECTS;
  }

  private static String configMap(long number, long write) {
    return "{\"metadata\":{\"name\":\"%s\"},\"data\":{\"write\":\"%d\"}}"
        .formatted(name(number), write);
  }

  private int server(long turn) {
    return (int) (turn % servers.size());
  }

  private String send(long turn, String method, String path, String body)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(servers.get(server(turn)) + path))
            .timeout(TIMEOUT)
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() / 100 != 2) {
      String text = response.body();
      String message = text.startsWith("{") ? JSON.readTree(text).path("message").asText() : text;
      // Mask numbers and addresses, so that errors of the same kind are counted together.
      throw new IOException(response.statusCode() + " " + message.replaceAll("\\d[\\d.:]*", "N"));
    }
    return response.body();
  }

  RequestLog writes() {
    return writes;
  }

  RequestLog reads() {
    return reads;
  }

  @Override
  public void close() {
    timer.shutdownNow();
    http.shutdownNow();
  }
}
