package io.etcdprobe.lab;

import io.etcdprobe.lab.cluster.Group;
import io.etcdprobe.lab.process.Cleanup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Runs a real Prometheus that scrapes each member at two different intervals during a scenario run.
 */
final class PrometheusScraper implements AutoCloseable {

  /** Two commonly used scrape intervals. */
  private static final List<Integer> INTERVAL_SECONDS = List.of(15, 30);

  private final Path promtool;
  private final Path data;
  private final Path log;
  private final Process process;

  /**
   * Starts Prometheus.
   *
   * @param programs the directory that contains {@code prometheus} and {@code promtool}
   * @param targets the members' metrics addresses, as HOST:PORT
   */
  PrometheusScraper(Path programs, List<String> targets, Group group, Path directory)
      throws IOException {
    promtool = programs.resolve("promtool");
    data = directory.resolve("prometheus");
    log = directory.resolve("prometheus.log");
    Path file = Files.writeString(directory.resolve("prometheus.yml"), configuration(targets));
    process =
        group.start(
            List.of(
                programs.resolve("prometheus").toString(),
                "--config.file=" + file,
                "--storage.tsdb.path=" + data,
                "--web.listen-address=127.0.0.1:0",
                "--log.level=warn"),
            new ProcessBuilder().redirectErrorStream(true).redirectOutput(log.toFile()));
  }

  private static String configuration(List<String> targets) {
    StringBuilder text = new StringBuilder("scrape_configs:\n");
    for (int seconds : INTERVAL_SECONDS) {
      text.append(
          """
          - job_name: etcd-%1$ds
            scrape_interval: %1$ds
            scrape_timeout: 5s
            static_configs:
            - targets: [%2$s]
          """
              .formatted(
                  seconds,
                  targets.stream()
                      .map(target -> "'" + target + "'")
                      .collect(Collectors.joining(", "))));
    }
    return text.toString();
  }

  /** Stops Prometheus and writes the data of each scrape job to a file in the given directory. */
  void dump(Path outputDirectory) throws IOException, InterruptedException {
    Cleanup.terminate(process);
    for (int seconds : INTERVAL_SECONDS) {
      List<String> command = new ArrayList<>();
      command.add(promtool.toString());
      command.addAll(List.of("tsdb", "dump-openmetrics"));
      command.add("--match={job=\"etcd-" + seconds + "s\"}");
      command.add(data.toString());
      Process promtoolRun =
          new ProcessBuilder(command)
              .redirectOutput(outputDirectory.resolve("metrics-" + seconds + "s.om").toFile())
              .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
              .start();
      if (promtoolRun.waitFor() != 0) {
        throw new IOException("promtool dumps nothing: " + Files.readString(log));
      }
    }
  }

  @Override
  public void close() throws IOException {
    Cleanup.terminate(process);
  }
}
