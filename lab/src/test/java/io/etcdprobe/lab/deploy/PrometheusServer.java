package io.etcdprobe.lab.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.testing.FreePorts;
import io.etcdprobe.testing.Waits;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.TerminalFailureException;

/** Runs a real Prometheus server on a free port of the loopback interface. */
public final class PrometheusServer implements AutoCloseable {

  private static final Duration START = Duration.ofSeconds(30);
  private static final long POLL_MILLIS = 50;

  private final HttpClient http = HttpClient.newHttpClient();
  private final ObjectMapper mapper = new ObjectMapper();
  private final Path log;
  private final String url;
  private final Process process;

  /**
   * Starts Prometheus and waits until it is ready.
   *
   * @param release the release to start
   * @param directory the directory for the configuration, data and log
   * @param configuration the content of prometheus.yml
   * @param flags additional command-line flags
   */
  public PrometheusServer(
      PrometheusRelease release, Path directory, String configuration, String... flags)
      throws Exception {
    Path file = Files.writeString(directory.resolve("prometheus-under-test.yml"), configuration);
    log = directory.resolve("prometheus.log");
    String address = "127.0.0.1:" + FreePorts.one();
    url = "http://" + address;
    List<String> command = new ArrayList<>(List.of(release.prometheus(), "--config.file=" + file));
    command.add("--storage.tsdb.path=" + directory.resolve("data"));
    command.add("--web.listen-address=" + address);
    command.add("--log.level=warn");
    command.addAll(List.of(flags));
    process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      await(START, this::ready);
    } catch (IOException late) {
      close();
      throw late;
    }
  }

  /** Returns the base URL of the server. */
  String url() {
    return url;
  }

  /** Polls until the condition is true. */
  public void await(Duration timeout, BooleanSupplier holds)
      throws IOException, InterruptedException {
    try {
      Waits.await("Prometheus")
          .atMost(timeout)
          .pollInterval(Duration.ofMillis(POLL_MILLIS))
          .failFast("Prometheus exited", () -> !process.isAlive())
          .until(holds::getAsBoolean);
    } catch (ConditionTimeoutException | TerminalFailureException failed) {
      throw new IOException("not within " + timeout + "; " + Files.readString(log), failed);
    }
  }

  private boolean ready() {
    try {
      return get("/-/ready").statusCode() == 200;
    } catch (IOException notYet) {
      return false;
    }
  }

  /**
   * Runs an instant query and returns the response. Its status is "error" if the expression is
   * invalid.
   */
  public JsonNode query(String expression) throws IOException {
    return getJson("/api/v1/query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8));
  }

  /** Requests an API path and returns the JSON response. */
  public JsonNode getJson(String path) throws IOException {
    return mapper.readTree(get(path).body());
  }

  private HttpResponse<String> get(String path) throws IOException {
    try {
      return http.send(
          HttpRequest.newBuilder(URI.create(url + path)).timeout(Duration.ofSeconds(10)).build(),
          HttpResponse.BodyHandlers.ofString());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException(interrupted);
    }
  }

  @Override
  public void close() {
    http.close();
    Cleanup.terminate(process);
  }
}
