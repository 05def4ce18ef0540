package io.etcdprobe.lab.deploy;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.history.Fsyncs;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryInterval;
import io.etcdprobe.core.watch.history.HistoryRecorder;
import io.etcdprobe.core.watch.history.WeekBuilder;
import io.etcdprobe.lab.bench.parts.ProcessUsage;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.FreePorts;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Programs;
import io.etcdprobe.watch.history.HistoryFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Provokes the packaged sidecar's largest live set: seven members, a week of history, 200 large
 * incidents, and trouble that lasts until all readings are full. Then a new incident starts a
 * trace.
 */
@Nightly
class LongIncidentIT {
  private static final List<String> MEMBERS =
      IntStream.rangeClosed(1, 7).mapToObj(number -> "m" + number).toList();
  private static final long BUDGET_BYTES = 110_000_000;
  private static final Pattern AFTER_FULL_GC = Pattern.compile("Pause Full.*->(\\d+)M");
  private static final Pattern SCRAPES =
      Pattern.compile("promhttp_metric_handler_requests_total\\{code=\"200\"} (\\d+)");

  @TempDir(factory = MemoryDirectory.class)
  private Path memory;

  @TempDir private Path scratch;

  private long peakKib;

  @Test
  void staysWithinItsBudgetAndHalfOfItsHeap() throws Exception {
    Path log = scratch.resolve("log");
    Path collections = scratch.resolve("gc");
    HistoryFiles history = new HistoryFiles(Files.createDirectory(scratch.resolve("history")));
    String address = "127.0.0.1:" + FreePorts.one();
    try (EtcdCluster cluster = new EtcdCluster(memory, MEMBERS.size(), "--log-level=error")) {
      writeWeek(
          history.directory(),
          Json.mapper()
              .readTree(cluster.member(0).ctl("member", "list", "-w", "json"))
              .at("/header/cluster_id")
              .bigIntegerValue()
              .toString(16));
      Process sidecar =
          new ProcessBuilder(
                  Tool.launcherWith("-Xlog:gc,gc+init:file=" + collections, scratch).toString(),
                  "sidecar",
                  "--endpoints=" + cluster.url(0),
                  "--listen=" + address,
                  "--events=off",
                  "--probe-dir=" + memory,
                  "--history=" + history.directory(),
                  "--interval=500ms",
                  "--peer-interval=500ms")
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start();
      try {
        await("the readings are full")
            .atMost(Duration.ofMinutes(15))
            .pollInterval(Duration.ofSeconds(3))
            .until(() -> {
              // A brief pause keeps the sidecar from slowing down.
              Programs.run(
                  new ProcessBuilder(
                      "sh",
                      "-c",
                      "kill -STOP $0; sleep 0.7; kill -CONT $0",
                      String.valueOf(cluster.member(6).pid())));
              sampleMemory(sidecar);
              return !sidecar.isAlive() || largest(SCRAPES, get(cluster.url(1) + "/metrics")) > 400;
            });
        cluster.member(5).kill();
        await("the new incident is saved")
            .until(() ->
                !sidecar.isAlive()
                    || get("http://" + address + "/api/v1/history").contains("member-down"));
        assertThat(sidecar.isAlive()).as(Files.readString(log)).isTrue();
        assertThat(get("http://" + address + "/")).contains("m6");
        sampleMemory(sidecar);
      } finally {
        sidecar.destroyForcibly().waitFor();
      }
    }
    assertThat(history.traces()).isNotEmpty();
    int liveMib = largest(AFTER_FULL_GC, Files.readString(collections));
    System.out.println("largest live set: " + liveMib + " MiB; peak RssAnon: " + peakKib + " KiB");
    assertThat(1024 * peakKib).isLessThanOrEqualTo(BUDGET_BYTES);
    assertThat(2 * liveMib)
        .isLessThanOrEqualTo(
            largest(Pattern.compile("Heap Max Capacity: (\\d+)M"), Files.readString(collections)));
  }

  private void sampleMemory(Process sidecar) throws IOException {
    if (sidecar.isAlive()) {
      peakKib = Math.max(peakKib, ProcessUsage.of(sidecar.pid()).anonymousKib());
    }
  }

  private static int largest(Pattern number, String text) {
    return number
        .matcher(text)
        .results()
        .mapToInt(each -> Integer.parseInt(each.group(1)))
        .max()
        .orElseThrow();
  }

  private static String get(String url) throws Exception {
    return Tool.run("curl", "-s", "--noproxy", "*", url).output();
  }

  private static void writeWeek(Path directory, String cluster) throws IOException {
    Instant now = Instant.now().truncatedTo(ChronoUnit.HOURS);
    Fsyncs fsyncs = new Fsyncs(10_000, 1_000_000, 9_000_000, Collections.nCopies(10, 1000L));
    Map<String, Fsyncs> members =
        MEMBERS.stream().collect(Collectors.toMap(name -> name, _ -> fsyncs));
    for (Instant from = now.minus(History.WEEK);
        from.isBefore(now);
        from = from.plus(HistoryInterval.LENGTH)) {
      HistoryInterval interval =
          new HistoryInterval(from, from.plus(HistoryInterval.LENGTH), cluster, members, fsyncs);
      append(
          directory.resolve("latency-" + LocalDate.ofInstant(from, ZoneOffset.UTC) + ".jsonl"),
          new History(now, List.of(interval), List.of()));
    }
    List<Evidence> evidence =
        IntStream.range(0, 10)
            .mapToObj(
                key -> new Evidence("value_" + key, key, "etcd_disk_wal_fsync_duration_seconds"))
            .toList();
    for (int i = 1; i <= HistoryRecorder.MAX_RECORDS; i++) {
      Instant time = now.minus(Duration.ofMinutes(45L * i));
      String id = time.toString().replaceAll("[-:]", "");
      Finding[] findings =
          MEMBERS.stream()
              .map(name ->
                  new Finding(
                      name,
                      Cause.DISK_SLOW,
                      Severity.WARNING,
                      time,
                      "slow ".repeat(60),
                      evidence,
                      List.of()))
              .toArray(Finding[]::new);
      append(
          directory.resolve("incident-" + id + ".json"),
          new History(
              now,
              List.of(),
              List.of(
                  WeekBuilder.record(
                      id, cluster, true, WeekBuilder.recorded(findings), List.of()))));
    }
  }

  private static void append(Path file, History record) throws IOException {
    Files.writeString(
        file,
        Json.mapper().writeValueAsString(record) + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }
}
