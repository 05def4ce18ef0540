package io.etcdprobe.cli.sidecar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import io.etcdprobe.testing.SilentEndpoint;
import io.etcdprobe.testing.Smoke;
import io.etcdprobe.testing.Waits;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests {@code sidecar} as a separate process. */
class SidecarIT {

  private static final String SILENT_ENDPOINT = "--endpoints=" + SilentEndpoint.URL;

  @TempDir Path scratch;
  private Path disk;

  @BeforeEach
  void makeDisk() throws Exception {
    disk = Files.createDirectory(scratch.resolve("disk"));
  }

  /**
   * The launcher script starts the sidecar with SIGHUP ignored, so the sidecar must enable the
   * signal again.
   */
  @Concurrent
  @Test
  void reloadsAlthoughItWasStartedWithSighupIgnored() throws Exception {
    Path file = Files.writeString(scratch.resolve("probe.yaml"), "listen: 127.0.0.1:0\n");
    List<String> ignoring = List.of("sh", "-c", "trap '' HUP; exec \"$@\"", "sh");
    ProbeProcess sidecar =
        ProbeProcess.start(scratch, ignoring, "sidecar", SILENT_ENDPOINT, "--config=" + file);
    sidecar.until("the sidecar is listening", () -> sidecar.stderr().contains("listening on "));

    sidecar.signal("HUP");

    sidecar.until(
        "the sidecar reloads the configuration",
        () -> sidecar.stderr().contains("reloaded the configuration"));
    sidecar.signal("TERM");
    assertThat(sidecar.await().status()).isZero();
  }

  /**
   * Simulates a boot in which the volume with all of the sidecar's files is mounted late. A reload
   * signal (SIGHUP) arrives before the files exist.
   */
  @Concurrent
  @Test
  void probesDiskWhileWaitingForMissingConfiguredFiles() throws Exception {
    Path volume = scratch.resolve("volume");
    Path config = volume.resolve("probe.yaml");
    ProbeProcess sidecar = ProbeProcess.start(scratch, List.of(), "sidecar", "--config=" + config);
    sidecar.until(
        "the sidecar reports that it is waiting",
        () -> sidecar.stderr().contains("waiting for " + config));
    sidecar.signal("HUP");
    Files.createDirectory(volume);
    Path password = volume.resolve("late/password");
    Path web = volume.resolve("late/web.yml");
    Path events = volume.resolve("late/events");
    Files.writeString(
        volume.resolve("new.yaml"),
        "endpoints: "
            + SilentEndpoint.URL
            + "\nlisten: 127.0.0.1:0\nuser: u\npassword-file: "
            + (password + "\nweb-config: " + web + "\nevents: " + events)
            + ("\nprobe-dir: " + disk + "\n"));
    Files.move(volume.resolve("new.yaml"), config);
    sidecar.until(
        "the disk probe is running",
        () -> sidecar.stderr().contains("probe of " + disk + ": running"));
    sidecar.until(
        "the sidecar reports the missing files",
        () -> sidecar.stderr().contains(password + " does not exist;"));
    assertThat(sidecar.stderr())
        .contains(web + ": does not exist", events.getParent() + " does not exist")
        .contains("; not listening yet");

    Path late = Files.createDirectory(volume.resolve("new"));
    Files.writeString(late.resolve("password"), "secret\n");
    Files.writeString(late.resolve("web.yml"), "http_server_config: {http2: true}\n");
    Files.move(late, volume.resolve("late"));
    sidecar.until(
        "the sidecar is listening", () -> sidecar.stderr().contains(": listening on 127.0.0.1:"));
    sidecar.until(
        "the sidecar loads the credentials",
        () -> sidecar.stderr().contains("loaded the credentials"));
    sidecar.until(
        "the sidecar writes a member-down event",
        () -> Files.exists(events) && read(events).contains("member-down"));
    assertThat(count(sidecar.stderr(), web + ": does not exist")).isOne();
    sidecar.signal("TERM");

    assertThat(sidecar.await().status()).isZero();
  }

  @Concurrent
  @Test
  void leavesNoPasswordInCoreDump() throws Exception {
    assumeTrue(
        Files.readString(Path.of("/proc/sys/kernel/core_pattern")).startsWith("core"),
        "needs core dumps in the working directory");
    Path password = Files.writeString(scratch.resolve("password"), "hunter2-hunter2");
    // Allow core dumps of any size, as in a container, because container images do not limit their
    // size.
    List<String> unlimited =
        List.of("sh", "-c", "cd \"$0\" && ulimit -c unlimited && exec \"$@\"", disk.toString());
    ProbeProcess sidecar =
        ProbeProcess.start(
            scratch, unlimited, arguments("--user=probe", "--password-file=" + password));
    sidecar.until(
        "the sidecar has read the password file",
        () -> sidecar.stderr().contains("is unreachable"));
    sidecar.signal("ABRT");
    sidecar.await();

    for (Path dump : entries(disk)) {
      assertThat(Files.readString(dump, StandardCharsets.ISO_8859_1).contains("hunter2-"))
          .as("the password is in " + dump)
          .isFalse();
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException unreadable) {
      throw new IllegalStateException(unreadable);
    }
  }

  @Nightly
  @Concurrent
  @Test
  void reloadsValidConfigRejectsInvalidConfigAndCleansUpOnExit() throws Exception {
    Path file = scratch.resolve("probe.yaml");
    Path events = scratch.resolve("events");
    String common =
        "listen: 127.0.0.1:0\nendpoints: " + SilentEndpoint.URL + "\nevents: " + events + "\n";
    Files.writeString(file, common + "probe-dir: " + disk + "\n");
    ProbeProcess sidecar = start("--config=" + file);
    sidecar.until(
        "the disk probe is running",
        () -> sidecar.stderr().contains("probe of " + disk + ": running"));

    String url = url(sidecar);
    sidecar.until("the sidecar has a verdict", () -> status(url + "/-/ready") == 200);
    // The silent endpoint may already be a finding.
    assertThat(get(url + "/metrics").body())
        .contains("etcd_probe_disk_samples_total ")
        .containsPattern("etcd_probe_status\\{status=\"(unknown|critical)\",} 1.0");
    assertThat(get(url + "/api/v1/status").body()).contains(disk.toString());

    Path other = Files.createDirectory(scratch.resolve("other"));
    Files.writeString(file, common + "probe-dir: " + other + "\nprobe: {interval: 100ms}\n");
    Files.move(events, scratch.resolve("events.1"));
    sidecar.signal("HUP");
    sidecar.until(
        "the sidecar reloads the configuration",
        () ->
            sidecar
                .stderr()
                .contains("reloaded the configuration: probe-dir, probe.interval changed"));
    sidecar.until("the other directory is probed", () -> !entries(other).isEmpty());
    assertThat(entries(disk)).isEmpty();
    assertThat(events).exists();

    Files.writeString(file, common + "probe-dir: " + disk + "\ninterval: 1\n");
    sidecar.signal("HUP");
    sidecar.until(
        "the new configuration is rejected",
        () ->
            sidecar
                .stderr()
                .contains(
                    "keeping the previous configuration: " + file + ":5: interval: '1' has no"));
    assertThat(entries(other)).isNotEmpty();

    sidecar.signal("TERM");
    long before = System.nanoTime();
    Result result = sidecar.await();
    assertThat(result.status()).isZero();
    assertThat(Duration.ofNanos(System.nanoTime() - before)).isLessThan(Duration.ofSeconds(3));
    assertThat(entries(other)).isEmpty();
    assertThat(result.out()).isEmpty();
    assertThat(status(url + "/-/healthy")).isZero();
    // The finding is in the old or the new events file, depending on whether it occurred before or
    // after the log rotation. The silent port stops accepting connections once other tests have
    // filled its backlog, and that changes the cause.
    assertThat(Files.readString(scratch.resolve("events.1")) + Files.readString(events))
        .containsAnyOf("\"unresponsive\"", "\"member-down\"");
  }

  @Nightly
  @Concurrent
  @Test
  void removesTheProbeFileQuicklyOnShutdownEvenIfFdatasyncHangs() throws Exception {
    ProbeProcess sidecar =
        startWithSlowSyncs(20_000_000, arguments("--probe-dir=" + disk, "--probe-interval=100ms"));
    // The log's rate limit can delay this message by 10s. The fdatasync takes 20s, so it is still
    // hanging when the message appears.
    sidecar.until("a sync hangs", () -> sidecar.stderr().contains("has not responded for"));

    sidecar.signal("TERM");
    long before = System.nanoTime();
    sidecar.until("the probe's file is removed", () -> entries(disk).isEmpty());

    assertThat(Duration.ofNanos(System.nanoTime() - before)).isLessThan(Duration.ofSeconds(3));
    // The process cannot exit until the hanging call returns, because that thread stays alive.
    assertThat(sidecar.await().status()).isZero();
  }

  /** Simulates a container that is CPU-throttled or frozen. */
  @Nightly
  @ResourceLock(Concurrent.MACHINE)
  @Test
  void doesNotBlameDiskForSidecarPauses() throws Exception {
    Path memory = Path.of("/dev/shm");
    assumeTrue(Files.isWritable(memory), "needs a disk that never stalls, /dev/shm");
    Path quick = Files.createTempDirectory(memory, "etcd-probe-test");
    try {
      // Each fdatasync takes 40ms, so pausing the sidecar often hits a call in progress. Without a
      // pause, no call is slow enough to count as a stall.
      ProbeProcess sidecar =
          startWithSlowSyncs(
              40_000,
              "sidecar",
              SILENT_ENDPOINT,
              "--listen=127.0.0.1:0",
              "--probe-dir=" + quick,
              "--probe-interval=100ms");
      sidecar.until(
          "the disk probe is running", () -> sidecar.stderr().contains(quick + ": running"));
      String url = url(sidecar);
      sidecar.until(
          "at least 4 stalls are recorded",
          () -> pauseBriefly(sidecar) && stalls(url, "host|probe") >= 4);

      String said = "fsync of the WAL took ";
      String whose = ", while the whole host paused";
      // Look for the explanation of the stall in the status API, which always has the latest
      // explanation. It may be missing from the log, because the log is rate-limited.
      sidecar.until(
          "the stall is attributed to a host pause",
          () ->
              pauseBriefly(sidecar)
                  && body(url + "/api/v1/status")
                      .matches("(?s).*" + said + "[^\"]+" + whose + ".*"));

      assertThat(stalls(url, "disk")).isZero();
      sidecar.signal("TERM");
      assertThat(sidecar.await().status()).isZero();
      assertThat(entries(quick)).isEmpty();
    } finally {
      remove(quick);
    }
  }

  /**
   * Starts the process under strace, which delays each fdatasync by the given number of
   * microseconds. The calls of the disk probe's warm-up are not delayed.
   */
  private ProbeProcess startWithSlowSyncs(long micros, String... arguments) throws IOException {
    Require.programs("strace");
    List<String> launcher =
        List.of(
            "strace",
            "-f",
            "--seccomp-bpf",
            "-o",
            "/dev/null",
            "-e",
            "trace=fdatasync",
            "-e",
            // Do not delay the first fdatasync calls. The disk probe makes 2,500 warm-up calls on a
            // file in memory.
            "inject=fdatasync:delay_enter=" + micros + ":when=2520+");
    return ProbeProcess.start(scratch, launcher, arguments);
  }

  /**
   * Pauses the process for 200ms, which is twice etcd's heartbeat interval. Then resumes the
   * process and gives it some time to take disk samples.
   */
  private static boolean pauseBriefly(ProbeProcess process) {
    try {
      process.signal("STOP");
      Thread.sleep(200);
      process.signal("CONT");
      Thread.sleep(ThreadLocalRandom.current().nextLong(100, 400));
      return true;
    } catch (IOException | InterruptedException failed) {
      throw new IllegalStateException(failed);
    }
  }

  /**
   * Reads the number of disk stalls from the sidecar's metrics. Only stalls longer than the
   * heartbeat interval are counted.
   *
   * @param origins a regular expression for the {@code origin} label. This label tells what caused
   *     a stall
   */
  private static double stalls(String url, String origins) {
    Pattern series =
        Pattern.compile(
            "etcd_probe_disk_stalls_total\\{longer_than=\"heartbeat\",origin=\"("
                + origins
                + ")\",?} (.*)");
    try {
      return get(url + "/metrics")
          .body()
          .lines()
          .map(series::matcher)
          .filter(Matcher::matches)
          .mapToDouble(found -> Double.parseDouble(found.group(2)))
          .sum();
    } catch (IOException | InterruptedException failed) {
      throw new IllegalStateException(failed);
    }
  }

  private static String url(ProbeProcess sidecar) {
    return "http://" + sidecar.stderr().replaceAll("(?s).*listening on (\\S+).*", "$1");
  }

  @Concurrent
  @Test
  void keepsRunningWhenProbeDirectoryIsMissingOrDisappears() throws Exception {
    Path later = scratch.resolve("later");
    ProbeProcess sidecar = start("--probe-dir=" + later);
    sidecar.until("the disk probe fails", () -> sidecar.stderr().contains("failed: "));
    Files.createDirectory(later);
    sidecar.until(
        "the directory is probed",
        () -> sidecar.stderr().contains("probe of " + later + ": running"));

    Files.move(later, scratch.resolve("gone"));
    sidecar.until("the disk probe fails again", () -> count(sidecar.stderr(), "failed: ") == 2);
    assertThat(sidecar.alive()).isTrue();
    sidecar.signal("INT");

    assertThat(sidecar.await().status()).isZero();
  }

  @Smoke
  @Concurrent
  @Test
  void reportsMemberGoingDownAndComingBack(@TempDir(factory = MemoryDirectory.class) Path data)
      throws Exception {
    reportsMemberOfAnyVersionGoingDownAndComingBack(EtcdBuild.onPath(), data);
  }

  static Stream<EtcdBuild> otherVersions() {
    return EtcdBuild.all().stream().skip(1);
  }

  @Nightly
  @Concurrent
  @ParameterizedTest(name = "{0}")
  @MethodSource("otherVersions")
  void reportsMemberOfAnyVersionGoingDownAndComingBack(
      EtcdBuild build, @TempDir(factory = MemoryDirectory.class) Path data) throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(build, data, 1)) {
      ProbeProcess sidecar =
          ProbeProcess.start(
              scratch, List.of(), "sidecar", "--listen=127.0.0.1:0", "--endpoints", cluster.url(0));
      // The log line may lack the member's name, because the name and the metrics arrive in
      // different responses.
      sidecar.until(
          "the member responds",
          () -> sidecar.stderr().matches("(?s).*\\Q" + cluster.url(0) + "\\E\\)? is reachable.*"));
      String[] canStop = {
        "can-stop", "--sidecar=" + url(sidecar), "--format=json", "--timeout=30s"
      };
      // Wait until the can-stop command shows the name m1. Before the sidecar learns the name, the
      // command shows the member's ID.
      Result answer =
          Waits.await("the sidecar has a verdict for m1")
              .until(
                  () -> ProbeProcess.inside(canStop),
                  each -> each.out().matches("(?s).*\"member\":\"m1\".*\"verdict\":\"no\".*"));
      assertThat(answer.status()).isEqualTo(2);
      assertThat(answer.out()).contains("it is the only voting member");

      cluster.member(0).kill();
      sidecar.until("the member is reported down", () -> event(sidecar, "began", "member-down"));
      cluster.member(0).restart();
      sidecar.until(
          "the member is reported up again", () -> event(sidecar, "ended", "member-down"));
      sidecar.signal("TERM");

      Result result = sidecar.await();
      assertThat(result.status()).isZero();
      // The log delays frequent messages about a member. It writes the last delayed message at
      // shutdown, so the message must be there now.
      assertThat(result.err()).contains("is reachable again");
      assertThat(result.out().lines()).allMatch(line -> line.startsWith("{") && line.endsWith("}"));
    }
  }

  private static boolean event(ProbeProcess sidecar, String event, String cause) {
    return sidecar
        .printed()
        .lines()
        .anyMatch(line ->
            line.contains("\"event\":\"" + event + "\"")
                && line.contains("\"cause\":\"" + cause + "\""));
  }

  private ProbeProcess start(String... options) throws Exception {
    return ProbeProcess.start(scratch, List.of(), arguments(options));
  }

  private static String[] arguments(String... options) {
    boolean configured = options[0].startsWith("--config");
    Stream<String> first =
        configured ? Stream.of("sidecar") : Stream.of("sidecar", SILENT_ENDPOINT, "--listen=off");
    return Stream.concat(first, Stream.of(options)).toArray(String[]::new);
  }

  /** Returns the HTTP status, or zero if the connection fails. */
  private static int status(String url) {
    try {
      return get(url).statusCode();
    } catch (IOException | InterruptedException nobody) {
      return 0;
    }
  }

  private static String body(String url) {
    try {
      return get(url).body();
    } catch (IOException | InterruptedException nobody) {
      return "";
    }
  }

  private static HttpResponse<String> get(String url) throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(
          HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString());
    }
  }

  private static void remove(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path path : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }

  private static int count(String text, String part) {
    return text.split(Pattern.quote(part), -1).length - 1;
  }

  private static List<Path> entries(Path directory) {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.toList();
    } catch (IOException gone) {
      return List.of();
    }
  }
}
