package io.etcdprobe.cli;

import io.etcdprobe.cli.common.Environment;
import io.etcdprobe.cli.disk.DiskCommand;
import io.etcdprobe.cli.settings.Settings;
import io.etcdprobe.cli.sidecar.Sidecar;
import io.etcdprobe.export.server.HttpListener;
import io.etcdprobe.watch.training.TrainingCluster;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Fills the JVM's ahead-of-time (AOT) cache. Only {@code lib/make-cache} runs this class. It runs
 * the usual commands once, so that the cache contains the classes that they load.
 */
public final class Training {

  private Training() {}

  /**
   * Runs typical commands, so that the JVM can store their classes in an ahead-of-time cache.
   *
   * @param arguments a working directory, which the caller cleans up
   */
  public static void main(String[] arguments) throws Exception {
    Path work = Path.of(arguments[0]);
    run("--version");
    run("--help");
    int status;
    try (TrainingCluster cluster = new TrainingCluster(work)) {
      // Nothing listens at this address, which loads the code that handles errors.
      run("check", "--duration=1s", "--timeout=200ms", "--endpoints=127.0.0.1:1");
      diagnose(cluster, work);
      sidecar(cluster, work);
      status = disk(work);
    }
    System.exit(status);
  }

  private static int disk(Path work) {
    run("ioping", "-c", "3", "-i", "0", "--percentiles", "--histogram", work.toString());
    run("ioping", "-J", "-c", "3", "-i", "0", "-D", "-W", "--verdict", work.toString());
    List<String> disk =
        new ArrayList<>(List.of("disk", "--count=300", "--rate=max", "--warmup=100ms"));
    for (OptionSpec option : new CommandLine(new DiskCommand()).getCommandSpec().options()) {
      if (option.paramLabel().equals("FILE")) {
        disk.add(option.longestName() + "=" + work.resolve(option.longestName().substring(2)));
      }
    }
    disk.add(work.toString());
    return run(disk.toArray(String[]::new));
  }

  private static void diagnose(TrainingCluster cluster, Path work) throws IOException {
    List<String> access =
        List.of(
            "--endpoints=" + String.join(",", cluster.endpoints()),
            "--metrics-endpoints=" + String.join(",", cluster.metricsEndpoints()),
            "--cacert=" + cluster.credentials(),
            "--cert=" + cluster.credentials(),
            "--key=" + cluster.credentials());
    for (String command :
        List.of("check --duration=4s", "can-stop m2 --observe=0s", "top --scan-time=1s", "risk")) {
      run(Stream.concat(Stream.of(command.split(" ", -1)), access.stream()).toArray(String[]::new));
    }
    explain(work);
  }

  private static void sidecar(TrainingCluster cluster, Path work) throws Exception {
    Path config = work.resolve("probe.yaml");
    Files.writeString(
        config,
        """
        endpoints: %s
        metrics-endpoints: %s
        cacert: %s
        cert: %3$s
        key: %3$s
        listen: 127.0.0.1:0
        probe:
          interval: 200ms
        probe-dir: %4$s
        events: %4$s/events.jsonl
        history: %4$s/history
        """
            .formatted(
                cluster.endpoints(), cluster.metricsEndpoints(), cluster.credentials(), work));
    run("sidecar", "--check-config", "--config=" + config);
    Sidecar.Configuration source = () -> Settings.of(config, Map.of(), Map.of());
    try (Sidecar sidecar = Sidecar.open(source, Environment.system())) {
      Thread stop =
          Thread.ofVirtual()
              .start(() -> {
                LockSupport.parkNanos(3_000_000_000L);
                scrape(sidecar.listening());
                run("check", "--sidecar=http://" + sidecar.listening());
                run("check", "--endpoints=127.0.0.1:1", "--history=" + work.resolve("history"));
                sidecar.requestStop();
              });
      sidecar.run();
      stop.join();
    }
  }

  private static void explain(Path work) throws IOException {
    Path log = work.resolve("m1.log");
    Files.writeString(
        log,
        """
        {"level":"warn","ts":"2026-12-01T03:17:00.1Z","caller":"wal/wal.go:805","msg":"slow fdatasync","took":"4.2s","expected-duration":"1s"}
        {"level":"info","ts":"2026-12-01T03:17:00.2Z","caller":"raft/raft.go:1","msg":"91bc3c398fb3c146 became leader at term 3"}
        """);
    Path page = work.resolve("m1.txt");
    Files.writeString(page, "etcd_server_has_leader 1\n");
    run("explain", log.toString(), page.toString());
    run("explain", "--format=json", log.toString());
  }

  private static void scrape(String address) {
    for (String page : HttpListener.paths()) {
      try (InputStream response = URI.create("http://" + address + page).toURL().openStream()) {
        response.transferTo(OutputStream.nullOutputStream());
      } catch (IOException unanswered) {
        System.err.println(page + ": " + unanswered);
      }
    }
  }

  private static int run(String... arguments) {
    return Main.run(arguments, System.out, System.err);
  }
}
