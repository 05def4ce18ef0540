package io.etcdprobe.lab.deploy;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.FreePorts;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the example configurations for monitoring systems. Each check command is started the way
 * its monitoring system would start it. The checks use a real etcd member and the packaged sidecar.
 * They run while the member is healthy, and again after it has stopped.
 */
@Nightly
@Timeout(180)
class MonitorsIT {

  private static final Path ICINGA = Path.of("../examples/icinga");
  private static final Path DETECTOR = Path.of("../examples/node-problem-detector");
  private static final String INSTALLED = "/opt/etcd-probe/";

  /**
   * The Icinga variables of the test host. The host runs an etcd member, and it is also configured
   * to check the whole cluster.
   */
  private static final Map<String, String> HOST =
      Map.of("etcd", "true", "etcd_cluster", "http://10.0.0.1:2379");

  /**
   * The maximum number of output bytes that node-problem-detector reads
   * (maxCustomPluginBufferBytes).
   */
  private static final int MAX_OUTPUT_BYTES = 4096;

  @TempDir(factory = MemoryDirectory.class)
  Path directory;

  private record Checked(int status, String output) {}

  /** Runs a check once, the way its monitoring system would. */
  private interface Check {
    Checked run() throws Exception;
  }

  @Test
  void reportsMemberHealthToIcingaNagiosAndNodeProblemDetector() throws Exception {
    Require.programs("etcd");
    Path installed = Tool.distribution();
    try (Cleanup cleanup = new Cleanup("monitors")) {
      EtcdMember member =
          cleanup.own(
              EtcdMember.prepare(
                  EtcdBuild.onPath(), Files.createDirectory(directory.resolve("m"))));
      member.start();
      int port = FreePorts.one();
      startSidecar(cleanup, installed, member, port);
      Check icinga = () -> icinga("etcd", installed, port);
      Check nagios = () -> nagios("etcd", installed, port);
      Check detector = () -> detector(installed, port);

      Checked healthy = until(icinga, checked -> checked.status == 0);
      assertThat(healthy.output)
          .startsWith("OK: m1 is healthy; m1 leads in term ")
          .contains(" | '");
      assertThat(until(nagios, checked -> checked.status == 0).output)
          .startsWith("OK: m1 is healthy");
      assertThat(until(detector, checked -> checked.status == 0).output)
          .isEqualTo(withoutPerformanceData(healthy.output));

      member.close();
      Checked gone = until(icinga, checked -> checked.status == 1 || checked.status == 2);
      assertThat(gone.output).matches("(WARNING|CRITICAL): m1: member down - .*`.*`.*");
      // The warning may have become critical since.
      assertThat(nagios.run().status).isBetween(gone.status, 2);
      Checked condition = detector.run();
      assertThat(condition.status).isEqualTo(1);
      assertThat(condition.output).contains(": m1: member down - ");
    }
  }

  @Test
  void icingaAcceptsExampleConfiguration() throws Exception {
    Require.programs("icinga2");
    Path whole = directory.resolve("icinga2.conf");
    Files.writeString(
        whole,
        """
        include <itl>
        object Endpoint "h" {}
        object Zone "h" { endpoints = [ "h" ] }
        const NodeName = "h"
        object Host "h" {
          check_command = "dummy"
          zone = "h"
          %s
        }
        include "%s"
        """
            .formatted(
                HOST.entrySet().stream()
                    .map(one -> "vars." + one.getKey() + " = \"" + one.getValue() + "\"")
                    .collect(Collectors.joining("\n  ")),
                ICINGA.resolve("etcd-probe.conf").toAbsolutePath()));

    // By default, Icinga would switch to its own user and write to the system's cache directory.
    PosixFileAttributes ours = Files.readAttributes(whole, PosixFileAttributes.class);
    Tool.Result result =
        Tool.run(
            "icinga2",
            "daemon",
            "--validate",
            "--config",
            whole.toString(),
            "-DConfiguration.RunAsUser=" + ours.owner().getName(),
            "-DConfiguration.RunAsGroup=" + ours.group().getName(),
            "-DConfiguration.CacheDir=" + directory);

    assertThat(result.status()).as(result.output()).isZero();
    assertThat(result.output()).contains("2 Services").doesNotContain("warning/");
  }

  private void startSidecar(Cleanup cleanup, Path installed, EtcdMember member, int port)
      throws IOException {
    Process sidecar =
        new ProcessBuilder(
                installed.resolve("bin/etcd-probe").toString(),
                "sidecar",
                "--endpoints=" + member.url(),
                "--listen=127.0.0.1:" + port,
                "--probe-off")
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("sidecar.log").toFile())
            .start();
    cleanup.own(() -> Cleanup.terminate(sidecar));
  }

  private static Checked until(Check check, Predicate<Checked> wanted) {
    // Poll slowly, because each check starts a JVM.
    return await("the check's status")
        .pollInterval(Duration.ofMillis(500))
        .until(check::run, wanted);
  }

  private static Checked icinga(String service, Path installed, int port) throws Exception {
    List<String> words = new IcingaFile(ICINGA.resolve("etcd-probe.conf")).commandOf(service, HOST);
    words.replaceAll(word -> word.replace(":9579", ":" + port));
    return runLikeIcinga(words, installed);
  }

  /**
   * Runs a command the way Icinga does (process.cpp). Icinga uses no shell, sets {@code
   * LC_NUMERIC}, and merges standard output and standard error.
   */
  private static Checked runLikeIcinga(List<String> words, Path installed) throws Exception {
    ProcessBuilder command =
        new ProcessBuilder(
                words.stream().map(word -> word.replace(INSTALLED, installed + "/")).toList())
            .redirectErrorStream(true);
    command.environment().clear();
    command.environment().put("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");
    command.environment().put("LC_NUMERIC", "C");
    Tool.Result result = Tool.run(command);
    return new Checked(result.status(), result.output().strip());
  }

  /**
   * Runs a command the way NRPE does. NRPE passes the line to a shell and reads only standard
   * output.
   */
  private static Checked nagios(String command, Path installed, int port) throws Exception {
    String beginning = "command[" + command + "]=";
    String line =
        Files.readAllLines(ICINGA.resolve("nrpe.cfg")).stream()
            .filter(each -> each.startsWith(beginning))
            .findFirst()
            .orElseThrow()
            .substring(beginning.length())
            .replace(INSTALLED, installed + "/")
            .replace(":9579", ":" + port);
    Tool.Result result =
        Tool.run(
            new ProcessBuilder("/bin/sh", "-c", line)
                .redirectError(ProcessBuilder.Redirect.DISCARD));
    return new Checked(result.status(), result.output().strip());
  }

  /** Runs the check the way node-problem-detector does (custompluginmonitor/plugin/plugin.go). */
  private static Checked detector(Path installed, int port) throws Exception {
    JsonNode configuration =
        new JsonMapper().readTree(DETECTOR.resolve("etcd-probe.json").toFile());
    JsonNode plugin = configuration.path("pluginConfig");
    JsonNode rule = configuration.path("rules").path(0);
    List<String> words = new ArrayList<>(List.of(rule.path("path").asText()));
    rule.path("args")
        .forEach(word ->
            words.add(
                word.asText().replace(INSTALLED, installed + "/").replace(":9579", ":" + port)));
    ProcessBuilder command =
        new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.DISCARD);
    command.environment().put("HOST_IP", "127.0.0.1");
    long start = System.nanoTime();
    Process process = command.start();
    try {
      byte[] read = process.getInputStream().readNBytes(MAX_OUTPUT_BYTES);
      assertThat(process.waitFor(10, TimeUnit.SECONDS)).isTrue();
      assertThat(Duration.ofNanos(System.nanoTime() - start))
          .isLessThan(Duration.parse("PT" + plugin.path("timeout").asText()));
      String output = new String(read, StandardCharsets.UTF_8).strip();
      assertThat(read.length - 1).isLessThanOrEqualTo(plugin.path("max_output_length").asInt());
      return new Checked(process.exitValue(), output);
    } finally {
      process.destroyForcibly();
    }
  }

  /**
   * Removes the performance data (the part after " | ") from an Icinga output line.
   * node-problem-detector puts the remaining text in the node condition.
   */
  private static String withoutPerformanceData(String line) {
    return line.substring(0, line.indexOf(" | "));
  }
}
