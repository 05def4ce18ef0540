package io.etcdprobe.cli.canstop;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Programs;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/**
 * Checks that the rolling restart examples use valid options and handle exit statuses correctly.
 */
class RollingRestartFilesIT {

  private static final Path FILES = Path.of("../examples/rolling-restart");

  @TempDir Path directory;

  /** Checks that the arguments after {@code can-stop} parse without errors. */
  private static void check(List<String> command) {
    int start = command.indexOf("can-stop");
    assertThat(start).as("%s", command).isNotNegative();
    new CommandLine(new CanStopCommand())
        .parseArgs(command.subList(start + 1, command.size()).toArray(String[]::new));
  }

  private static JsonNode yaml(String name) throws IOException {
    return new ObjectMapper(new YAMLFactory()).readTree(FILES.resolve(name).toFile());
  }

  @Test
  void examplesUseOnlyValidOptions() throws IOException {
    List<String> arguments = new ArrayList<>();
    yaml("job.yaml")
        .at("/spec/template/spec/containers/0/args")
        .forEach(argument -> arguments.add(argument.asText()));
    check(arguments);

    int tasks = 0;
    for (JsonNode task : yaml("ansible.yaml").at("/0/tasks")) {
      if (task.has("ansible.builtin.command")) {
        String command = task.path("ansible.builtin.command").asText();
        check(List.of(command.replaceAll("\\{\\{.*?}}", "m1").split(" ", -1)));
        tasks++;
      }
    }
    assertThat(tasks).isEqualTo(2);

    String unit = Files.readString(FILES.resolve("etcd-hold-shutdown.service"));
    String stop =
        unit.lines()
            .filter(line -> line.matches("ExecStop=.*can-stop.*"))
            .findFirst()
            .orElseThrow();
    check(List.of(stop.replaceFirst("; do .*", "").split(" ", -1)));
    assertThat(unit).contains("After=etcd.service").doesNotContain("SuccessExitStatus");
  }

  /** Writes a fake etcd-probe script that runs the given shell code. */
  private Path probe(String code) throws IOException {
    Path probe = Files.writeString(directory.resolve("etcd-probe"), "#!/bin/sh\n" + code + "\n");
    assertThat(probe.toFile().setExecutable(true)).isTrue();
    return probe;
  }

  @Test
  void systemdUnitRetriesCanStopUntilItExitsWithZero() throws Exception {
    Path calls = directory.resolve("calls");
    Path probe = probe("echo >> %s; [ $(wc -l < %s) = 2 ]".formatted(calls, calls));
    String script =
        Files.readString(FILES.resolve("etcd-hold-shutdown.service"))
            .replaceFirst("(?s).*ExecStop=/bin/sh -c '(.*?)'.*", "$1")
            .replace("/opt/etcd-probe/bin/etcd-probe", probe.toString());

    Programs.run(new ProcessBuilder("sh", "-c", script));

    assertThat(Files.readAllLines(calls)).hasSize(2);
  }

  @Concurrent
  @Test
  void systemdUnitLetsOneNodeGoUntilThatNodeHasStartedAgain(
      @TempDir(factory = MemoryDirectory.class) Path data) throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(data, 3)) {
      assertThat(unitCommand("ExecStop", cluster, 1, "30s").text()).startsWith("yes: m2");
      // On a busy machine, the first reason for the no can be a slow member.
      await("the hold is the reason")
          .until(() -> {
            String answer = unitCommand("ExecStop", cluster, 2, "0s").text();
            assertThat(answer).doesNotStartWith("yes");
            return answer.startsWith("no: m3") && answer.contains("has a hold for stopping m2");
          });
      assertThat(unitCommand("ExecStart", cluster, 2, "").text()).startsWith("not released");
      assertThat(unitCommand("ExecStart", cluster, 1, "").text()).startsWith("released");
    }
  }

  /** Runs can-stop with the options in one line of the unit, as the node of a member would. */
  private static ProbeProcess.Result unitCommand(
      String key, EtcdCluster cluster, int node, String wait) throws IOException {
    String command =
        Files.readString(FILES.resolve("etcd-hold-shutdown.service"))
            .replaceFirst("(?s).*\n" + key + "=[^\n]*(can-stop [^;]*);.*", "$1")
            .replaceFirst("--wait \\S+", "--wait " + wait);
    return ProbeProcess.inside(
        (command + " --holder=node" + node + " --endpoints=" + cluster.url(node)).split(" ", -1));
  }

  /** Runs the real playbook, with the reboot replaced by a command that creates a file. */
  @Nightly
  @Concurrent
  @ParameterizedTest
  @CsvSource({"exit 0,true", "exit 1,false", "exit 2,false", "exit 3,false", "kill -KILL $$,false"})
  void playbookRebootsOnlyAfterExitStatusZero(String ending, boolean reboots) throws Exception {
    Require.programs("ansible-playbook");
    Path calls = directory.resolve("calls");
    Path rebooted = directory.resolve("rebooted");
    probe("echo \"$@\" >> " + calls + "; " + ending);
    Files.writeString(
        directory.resolve("play.yaml"),
        Files.readString(FILES.resolve("ansible.yaml"))
            .replace("ansible.builtin.reboot:", "ansible.builtin.command: touch " + rebooted));
    Files.writeString(
        directory.resolve("hosts"),
        "[etcd]\nm2 ansible_connection=local ansible_python_interpreter=/usr/bin/python3\n");
    Path log = directory.resolve("log");
    ProcessBuilder ansible =
        new ProcessBuilder("/usr/bin/ansible-playbook", "-i", "hosts", "play.yaml")
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    ansible
        .environment()
        .putAll(
            Map.of(
                "PATH",
                directory + ":" + System.getenv("PATH"),
                "LC_ALL",
                "C.UTF-8",
                "ANSIBLE_GATHERING",
                "explicit",
                "ANSIBLE_HOME",
                directory.toString(),
                "ANSIBLE_REMOTE_TMP",
                directory.resolve("remote").toString()));

    assertThat(ansible.start().onExit()).succeedsWithin(Duration.ofMinutes(3));

    assertThat(Files.exists(rebooted)).as(Files.readString(log)).isEqualTo(reboots);
    assertThat(Files.readAllLines(calls)).hasSize(reboots ? 2 : 1);
  }

  @ParameterizedTest
  @CsvSource({"true,0,0", "true,1,1", "true,2,1", "true,3,1", "true,137,1", "false,0,1"})
  void kuredScriptRequestsRebootOnlyIfMemberCanBeStopped(boolean wanted, int answer, int expected)
      throws Exception {
    Path sentinel = directory.resolve("sentinel");
    if (wanted) {
      Files.createFile(sentinel);
    }
    probe("echo \"$@\"\nexit " + answer);
    ProcessBuilder script =
        new ProcessBuilder(FILES.resolve("reboot-required").toString(), "--cacert", "a b");
    script.environment().put("SENTINEL", sentinel.toString());
    script.environment().put("PATH", directory + ":" + System.getenv("PATH"));
    Process process = script.start();

    assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();

    assertThat(process.exitValue()).isEqualTo(expected);
    assertThat(new String(process.getInputStream().readAllBytes()))
        .isEqualTo(wanted ? "can-stop --cacert a b\n" : "");
  }
}
