package io.etcdprobe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.cli.settings.RecordingOptions;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Programs;
import io.etcdprobe.testing.RecordBuilder;
import io.etcdprobe.watch.client.grpc.HoldKey;
import io.etcdprobe.watch.trace.RecordedCommand;
import io.etcdprobe.watch.trace.Recorder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code --trace} and {@code --replay} of {@code check} and {@code can-stop} with real
 * members. A replay must equal its run whatever the verdict is, so the machine's speed does not
 * matter.
 */
class RecordingIT {

  @TempDir Path scratch;

  @TempDir(factory = MemoryDirectory.class)
  Path data;

  private Result replay(String command, String name) {
    Result result = ProbeProcess.inside(command, "--replay=" + scratch.resolve(name));
    String warning = RecordingOptions.REPLAY_WARNING + "\n";
    if (!result.out().isEmpty()) {
      assertThat(result.err()).startsWith(warning);
    }
    return RecordBuilder.from(result).with("err", result.err().replace(warning, "")).build();
  }

  private String trace(String name) {
    return "--trace=" + scratch.resolve(name);
  }

  @Concurrent
  @Test
  void replaysEachRunAfterItsClusterIsGone() throws Exception {
    Result check;
    Result canStop;
    Result refused;
    try (EtcdCluster cluster = new EtcdCluster(data, 3)) {
      cluster.lead(0);
      cluster.member(2).kill();
      String endpoints = "--endpoints=" + cluster.url(0);
      check = ProbeProcess.inside("check", endpoints, "--timeout=30s", "--json", trace("check"));
      canStop =
          ProbeProcess.inside(
              "can-stop", "m2", "--observe=0s", endpoints, "--timeout=30s", trace("stop"));
      refused = ProbeProcess.inside("check", "--endpoints=" + cluster.url(2), trace("refused"));
    }

    assertThat(check.json().at("/watch/findings").findValuesAsText("cause"))
        .contains("member-down");
    assertThat(replay("check", "check")).isEqualTo(check);
    assertThat(canStop.status()).isEqualTo(2);
    assertThat(replay("can-stop", "stop")).isEqualTo(canStop);
    assertThat(refused.status()).isEqualTo(3);
    assertThat(replay("check", "refused")).isEqualTo(refused);

    String file = "--replay=" + scratch.resolve("check");
    assertThat(ProbeProcess.inside("check", file, "--format=text").out()).startsWith("CRITICAL");
    Result watch = ProbeProcess.inside("watch", file);
    assertThat(watch.status()).isEqualTo(2);
    assertThat(watch.err()).startsWith(RecordingOptions.REPLAY_WARNING);
    assertRefused(replay("check", "stop"));
    assertRefused(ProbeProcess.inside("check", file, "--since=1h"));
  }

  @Concurrent
  @Test
  void replayChangesNothingInTheCluster() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(data, 1)) {
      EtcdMember member = cluster.member(0);
      String[] release = {"can-stop", "--release", "--endpoints=" + member.url(), "--timeout=30s"};
      hold(member);
      Result live = run(List.of(), release, "--holder=me", trace("release"));
      assertThat(member.ctl("get", HoldKey.KEY)).as("%s", live).isBlank();
      hold(member);

      assertThat(replay("can-stop", "release")).isEqualTo(live);

      assertThat(member.ctl("get", HoldKey.KEY)).isNotBlank();
    }
  }

  /** Takes the hold with the same lease each time, so that a repeated request would release it. */
  private static void hold(EtcdMember member) throws Exception {
    Programs.run(
        new ProcessBuilder(
            "curl", "-sf", member.url() + "/v3/lease/grant", "-d", "{\"TTL\":600,\"ID\":7}"));
    member.ctl("put", "--lease=7", HoldKey.KEY, "1\n2100-01-01T00:00:00Z\nme\nm1");
  }

  @Concurrent
  @Test
  void recordingHasNoKeysValuesOrCredentials() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(data, 1, "--log-level=debug")) {
      EtcdMember member = cluster.member(0);
      member.ctl("put", "/registry/hidden-key", "hidden-value");
      member.ctl("user", "add", "root:hidden-password");
      member.ctl("user", "grant-role", "root", "root");
      member.ctl("auth", "enable");
      member.ctl("--user=root:hidden-password", "get", "/registry/hidden-key");
      assertThat(member.log()).content().contains("hidden-key");
      String[] check = {"check", "--endpoints=" + member.url(), "--timeout=30s", "--duration=3s"};

      Map<String, Result> runs = new HashMap<>();
      runs.put("a", run(List.of(), check, trace("a"), "--user=root:hidden-password"));
      runs.put(
          "b", run(List.of(), check, trace("b"), "--user=root", "--password", "hidden-password"));
      runs.put(
          "c",
          run(
              List.of(
                  "env",
                  "ETCDCTL_USER=root",
                  "ETCDCTL_PASSWORD=hidden-password",
                  "TOKEN=hidden-token"),
              check,
              trace("c")));

      runs.forEach((name, live) -> {
        assertThat(scratch.resolve(name))
            .content()
            .contains("[\"log in ")
            .doesNotContain("hidden-");
        assertThat(replay("check", name)).isEqualTo(live);
      });
    }
  }

  private Result run(List<String> prefix, String[] command, String... more) throws Exception {
    String[] arguments = Stream.concat(Stream.of(command), Stream.of(more)).toArray(String[]::new);
    return ProbeProcess.start(scratch, prefix, arguments).await();
  }

  @Test
  void replayRefusesARecordingThatAsksForAFile() throws Exception {
    Path output = scratch.resolve("result.json");
    Map<String, String> given = Map.of("output", output.toString());
    RecordedCommand command = new RecordedCommand("0", "check", false, given, Map.of(), List.of());
    new Recorder(scratch.resolve("edited"), command).close(_ -> {});

    Result result = replay("check", "edited");

    assertRefused(result);
    assertThat(result.err()).contains("unknown setting");
    assertThat(output).doesNotExist();
  }

  @Test
  void refusedCommandLeavesNoRecording() throws Exception {
    assertRefused(ProbeProcess.inside("check", "--duration=0s", trace("refused")));
    assertThat(scratch.resolve("refused")).doesNotExist();

    Files.writeString(scratch.resolve("notes"), "notes");
    assertRefused(ProbeProcess.inside("check", trace("notes")));
    assertRefused(replay("check", "notes"));
    assertRefused(replay("check", "missing"));
    assertThat(scratch.resolve("notes")).hasContent("notes");
  }

  private static void assertRefused(Result result) {
    assertThat(result.status()).as("%s", result).isEqualTo(3);
    assertThat(result.out()).isEmpty();
    assertThat(result.errLines()).singleElement().asString().doesNotContain("internal error");
  }
}
