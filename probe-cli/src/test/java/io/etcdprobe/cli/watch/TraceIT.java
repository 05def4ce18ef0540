package io.etcdprobe.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.cli.settings.RecordingOptions;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code watch --trace}, {@code --replay} and {@code --why} with real members. */
class TraceIT {

  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir Path scratch;

  @TempDir(factory = MemoryDirectory.class)
  Path data;

  @Concurrent
  @Test
  void replayGivesSameVerdictsAsLiveWatch() throws Exception {
    Path trace = scratch.resolve("trace");
    Result live;
    try (EtcdCluster cluster = new EtcdCluster(data, 3)) {
      ProbeProcess watch =
          ProbeProcess.start(
              scratch,
              List.of(),
              "watch",
              "--format=json",
              "--endpoints=" + cluster.endpoints(),
              "--trace=" + trace);
      watch.until("a report", () -> watch.printed().contains("\n"));
      watch.until("the trace begins", () -> Files.size(trace) > 0);
      assertThat(
              ProbeProcess.inside(
                      "watch",
                      "--endpoints=" + cluster.endpoints(),
                      "--duration=1s",
                      "--trace=" + trace)
                  .err())
          .contains("another etcd-probe is writing it");
      cluster.member(2).kill();
      watch.until("the finding", () -> watch.printed().contains("member-down"));
      watch.signal("TERM");
      live = watch.await();
    }

    Result replay = ProbeProcess.inside("watch", "--replay=" + trace, "--format=json");
    assertThat(replay.errLines()).containsExactly(RecordingOptions.REPLAY_WARNING);
    assertThat(verdicts(replay)).isEqualTo(verdicts(live));
    assertThat(replay.status()).isEqualTo(live.status());
    Path cut = Files.writeString(scratch.resolve("cut"), Files.readString(trace) + "{\"window\":{");
    Result partial = ProbeProcess.inside("watch", "--replay=" + cut);
    assertThat(partial.status()).isEqualTo(3);
    assertThat(partial.out()).containsIgnoringCase("critical");
    assertThat(partial.errLines()).hasSize(2).last().asString().contains("is truncated");
    assertThat(ProbeProcess.inside("watch", "--replay=" + trace, "--why").out())
        .contains(
            "fact  m3: unreachable",
            "rule  AvailabilityRule: m3 member-down critical",
            "-> reported as critical");
  }

  private static List<String> verdicts(Result result) throws IOException {
    List<String> verdicts = new ArrayList<>();
    for (String line : result.out().lines().toList()) {
      JsonNode report = JSON.readTree(line);
      JsonNode findings = report.get("findings");
      verdicts.add(
          report.get("status")
              + " "
              + findings.findValuesAsText("member")
              + findings.findValuesAsText("cause")
              + findings.findValuesAsText("severity"));
    }
    // A live watch prints nothing until the first responses have arrived.
    return verdicts.stream().dropWhile(verdict -> verdict.startsWith("\"unknown")).toList();
  }

  @Concurrent
  @Test
  void traceContainsNoPasswordOrKeyNames() throws Exception {
    Path trace = scratch.resolve("trace");
    try (EtcdCluster cluster = new EtcdCluster(data, 1)) {
      EtcdMember member = cluster.member(0);
      member.ctl("put", "/registry/hidden-key", "hidden-value");
      member.ctl("user", "add", "root:other");
      member.ctl("user", "add", "watcher:hidden-password");
      member.ctl("auth", "enable");
      Path password = Files.writeString(scratch.resolve("password"), "hidden-password");

      ProbeProcess watch =
          ProbeProcess.start(
              scratch,
              List.of(),
              "watch",
              "--format=json",
              "--timeout=30s",
              "--endpoints=" + cluster.url(0),
              "--user=watcher",
              "--password-file=" + password,
              "--canary-key=hidden-canary",
              "--trace=" + trace);
      watch.until(
          "four reports, and a denied request in the trace",
          () ->
              watch.printed().lines().count() >= 4
                  && Files.readString(trace).contains("FORBIDDEN"));
      watch.signal("TERM");
      watch.await();
    }

    assertThat(trace).content().contains("FORBIDDEN").doesNotContain("hidden");
  }

  @Concurrent
  @Test
  void keepsWatchingAfterAWriteToTheTraceFileFails() throws Exception {
    Require.programs("prlimit");
    Path trace = scratch.resolve("trace");
    try (EtcdCluster cluster = new EtcdCluster(data, 1)) {
      // The file size limit makes writes to the trace file fail, as on a full disk. The process's
      // standard output is too small to reach the limit.
      ProbeProcess watch =
          ProbeProcess.start(
              scratch,
              List.of("prlimit", "--fsize=16000"),
              "watch",
              "--endpoints=" + cluster.url(0),
              "--trace=" + trace);
      watch.until("the trace stops", () -> watch.stderr().contains("stopped writing"));
      cluster.member(0).kill();
      watch.until("the watch notices", () -> watch.printed().contains("member-down"));
      watch.signal("TERM");

      assertThat(watch.await().errLines())
          .singleElement()
          .asString()
          .endsWith("The watch continues.");
    }
    assertThat(ProbeProcess.inside("watch", "--replay=" + trace).err().lines())
        .containsExactly(RecordingOptions.REPLAY_WARNING);
  }
}
