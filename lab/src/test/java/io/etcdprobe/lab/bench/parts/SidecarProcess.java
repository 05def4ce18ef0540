package io.etcdprobe.lab.bench.parts;

import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.testing.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Runs a real sidecar with its default settings, on a free port of the loopback interface. */
public final class SidecarProcess implements AutoCloseable {

  private static final Duration READY_WITHIN = Duration.ofSeconds(30);

  /** The gRPC requests that the sidecar sends to every member, regardless of its options. */
  private static final List<String> OPERATIONS =
      List.of("status", "linearizable-read", "serializable-read");

  private final HttpClient http = HttpClient.newHttpClient();
  private final Process process;
  private final String url;

  /**
   * Starts the sidecar. Waits until it has produced its first report and every member has responded
   * to each kind of request.
   *
   * @param program the etcd-probe executable
   * @param endpoints the endpoints of the members, with the sidecar's local member first
   * @param directory the directory that the sidecar's disk probe writes to
   */
  public SidecarProcess(String program, List<String> endpoints, Path directory)
      throws IOException, InterruptedException {
    int port = FreePorts.one();
    url = "http://127.0.0.1:" + port;
    List<String> command =
        List.of(
            program,
            "sidecar",
            "--endpoints=" + String.join(",", endpoints),
            "--probe-dir=" + directory,
            "--listen=127.0.0.1:" + port);
    process =
        new ProcessBuilder(command)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    long deadline = System.nanoTime() + READY_WITHIN.toNanos();
    while (!ready() || !answered(endpoints.size())) {
      if (!process.isAlive() || deadline - System.nanoTime() < 0) {
        close();
        throw new IOException("the sidecar did not become ready or is not answered");
      }
      Thread.sleep(50);
    }
  }

  private boolean ready() throws InterruptedException {
    try {
      return get("/-/ready").statusCode() == 200;
    } catch (IOException notYet) {
      return false;
    }
  }

  /**
   * Returns whether the sidecar gets responses from enough members. For each kind of request, at
   * least {@code members} members must have responded to the latest request.
   */
  public boolean answered(int members) throws IOException, InterruptedException {
    List<String> lines = scrape().lines().toList();
    for (String request : OPERATIONS) {
      String operation = "operation=\"" + request + "\"";
      if (lines.stream()
              .filter(line -> line.startsWith("etcd_probe_member_latency_seconds{"))
              .filter(line -> line.contains(operation))
              .count()
          < members) {
        return false;
      }
    }
    return true;
  }

  private HttpResponse<String> get(String path) throws IOException, InterruptedException {
    return http.send(
        HttpRequest.newBuilder(URI.create(url + path)).timeout(Duration.ofSeconds(5)).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  /** Scrapes the sidecar once and returns the page. */
  public String scrape() throws IOException, InterruptedException {
    return get("/metrics").body();
  }

  public long pid() {
    return process.pid();
  }

  @Override
  public void close() {
    Cleanup.terminate(process);
    http.close();
  }
}
