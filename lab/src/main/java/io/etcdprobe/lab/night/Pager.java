package io.etcdprobe.lab.night;

import com.sun.net.httpserver.HttpServer;
import io.etcdprobe.lab.cluster.Group;
import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs Prometheus and Alertmanager as the guide sets them up, and records each notification. */
public final class Pager implements AutoCloseable {

  private static final String METRICS_FLAG = "--listen-metrics-urls=http://";

  private static final String RECEIVER = "127.0.0.1:5001";

  private final List<Process> processes = new ArrayList<>();
  private final String alertmanager = "127.0.0.1:" + FreePorts.one();
  private final String address = "127.0.0.1:" + FreePorts.one();
  private final HttpServer webhook;
  private final Group group;
  private final Path directory;

  /**
   * Starts the webhook and Alertmanager.
   *
   * @param routes our alertmanager.yml. The mixin's alerts get its routes too, so that only the
   *     rules are compared
   */
  public Pager(Group group, Journal journal, Path routes) throws IOException {
    this.group = group;
    directory = journal.directory("alerting");
    webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    webhook.createContext(
        "/",
        exchange -> {
          try (exchange) {
            String body =
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            journal.add(new Entry.Notification(journal.now(), Journal.parse(body)));
            exchange.sendResponseHeaders(200, -1);
          }
        });
    webhook.start();
    start(
        Path.of("prometheus-alertmanager"),
        Files.readString(routes)
            .replace("\"Etcd.*\"", "\"[Ee]tcd.*\"")
            .replace(RECEIVER, "127.0.0.1:" + webhook.getAddress().getPort()),
        "--storage.path=" + directory.resolve("alertmanager"),
        "--web.listen-address=" + alertmanager,
        "--cluster.listen-address=");
  }

  /** Starts a Prometheus that scrapes the sidecars and their members every 15s. */
  public void watch(Path prometheus, List<Path> rules, Collection<SidecarService> sidecars)
      throws IOException {
    Stream<String> members =
        sidecars.stream()
            .flatMap(sidecar -> sidecar.member().addresses().flags().stream())
            .filter(flag -> flag.startsWith(METRICS_FLAG))
            .map(flag -> flag.substring(METRICS_FLAG.length()));
    start(
        prometheus,
        """
        global: {scrape_interval: 15s, evaluation_interval: 15s}
        rule_files: %s
        alerting: {alertmanagers: [{static_configs: [{targets: ['%s']}]}]}
        scrape_configs:
          - {job_name: etcd, static_configs: [{targets: %s, labels: {cluster: lab}}]}
          - {job_name: control-plane-probe, static_configs: [{targets: %s, labels: {cluster: lab}}]}
        """
            .formatted(
                list(rules.stream()),
                alertmanager,
                list(members),
                list(sidecars.stream().map(SidecarService::address))),
        "--storage.tsdb.path=" + directory.resolve("tsdb"),
        "--web.listen-address=" + address);
  }

  private static String list(Stream<?> values) {
    return values.map(Object::toString).collect(Collectors.joining("', '", "['", "']"));
  }

  private void start(Path program, String configuration, String... options) throws IOException {
    Path file = Files.writeString(directory.resolve(program.getFileName() + ".yml"), configuration);
    List<String> command = new ArrayList<>(List.of(program.toString(), "--config.file=" + file));
    command.addAll(List.of(options));
    Path log = directory.resolve(program.getFileName() + ".log");
    processes.add(
        group.start(
            command, new ProcessBuilder().redirectErrorStream(true).redirectOutput(log.toFile())));
  }

  /** Returns when the alerts became pending. */
  public Entry.Pending pending() {
    return new Entry.Pending(
        Journal.parse(SidecarService.get(address, "/api/v1/query?query=ALERTS_FOR_STATE%5B1d%5D")));
  }

  /** Fails if a server has exited, because the silence would be blamed on the rules. */
  public void requireRunning() throws IOException {
    if (!processes.stream().allMatch(Process::isAlive)) {
      throw new IOException("Prometheus or Alertmanager exited. See the logs in " + directory);
    }
  }

  @Override
  public void close() {
    processes.forEach(Cleanup::terminate);
    webhook.stop(0);
  }
}
