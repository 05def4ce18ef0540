package io.etcdprobe.examples.bench.faults;

import io.etcdprobe.examples.bench.figures.Arguments;
import io.etcdprobe.examples.bench.figures.Host;
import io.etcdprobe.examples.bench.figures.Output;
import io.etcdprobe.examples.bench.parts.ProcessUsage;
import io.etcdprobe.examples.bench.parts.Scraper;
import io.etcdprobe.examples.bench.parts.SidecarProcess;
import io.etcdprobe.examples.lab.cluster.LoopDisk;
import io.etcdprobe.examples.lab.cluster.Shell;
import io.etcdprobe.examples.process.Cleanup;
import io.etcdprobe.examples.report.Table;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.EtcdMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * What does a sidecar bear? It runs beside one member of a real cluster of three. Meanwhile it is
 * loaded, disturbed and stopped, and scraped four times a second.
 *
 * <p>Wanted: the sidecar lives, no scrape fails, and no finding above {@code info} comes from any
 * of it.
 */
final class Faults {

  private static final int SCRAPERS = 6;
  private static final int SILENT = 128;
  private static final int DISK_MIB = 400;
  private static final int RENEWALS = 10;
  private static final long SEED = 40;

  /** How long after a disturbance a finding may still come from it. */
  private static final int AFTER_SECONDS = 20;

  private final Output out;
  private final Table table =
      new Table(
          "a sidecar beside a cluster of three",
          "what",
          "how much",
          "scrapes failed",
          "findings",
          "anonymous MB");
  private final List<EtcdMember> members;
  private final SidecarProcess sidecar;
  private final Path events;
  private final LoopDisk disk;
  private final String program;
  private final Path directory;
  private long shown;

  private Faults(Output out, String program, Cleanup cleanup, Path directory) throws Exception {
    this.out = out;
    this.program = program;
    this.directory = directory;
    members = cleanup.own(new EtcdCluster(directory, 3, "--log-level=error")).members();
    disk = cleanup.own(new LoopDisk(directory, "disk", LoopDisk.FileSystem.EXT4, DISK_MIB));
    events = directory.resolve("events");
    sidecar =
        cleanup.own(
            new SidecarProcess(
                program,
                members.stream().map(EtcdMember::url).toList(),
                disk.mount(),
                List.of("--events=" + events, "--record=" + disk.mount().resolve("record"))));
  }

  /** See {@code examples/bench/README.md}. */
  public static void main(String[] arguments) throws Exception {
    try {
      Arguments given =
          new Arguments(arguments, Set.of("seconds", "pause", "probe"), Set.of("json"));
      int seconds = given.number("seconds", 20, 5);
      int pause = given.number("pause", 600, 1);
      String program = SidecarProcess.program(given.probe());
      Output out =
          new Output(
              given.flag("json"), Host.describe(given.directory()) + ", " + EtcdBuild.onPath());
      try (Cleanup cleanup = new Cleanup("bench")) {
        new Faults(out, program, cleanup, cleanup.directoryIn(given.directory()))
            .run(seconds, pause);
      }
      out.end();
    } catch (IllegalArgumentException usage) {
      System.err.println("bench: " + usage.getMessage());
      System.exit(2);
    }
  }

  private void run(int seconds, int pause) throws Exception {
    Strangers strangers = new Strangers(sidecar.port());
    disturb("nothing", () -> rest(seconds));
    disturb("scrapes on " + SCRAPERS + " connections", () -> requests(seconds));
    disturb(
        SILENT + " connections held open with half a header",
        () -> strangers.holdOpen(SILENT, seconds) + " opened in " + seconds + " s");
    disturb("malformed requests", () -> strangers.malformed(5000, SEED) + " sent");
    disturb("the volume of its files is full", () -> full(seconds));
    disturb("it is stopped (SIGSTOP)", () -> stopped(List.of(), Math.min(60, pause)));
    disturb(
        "it and all members are stopped",
        () -> stopped(members.stream().map(EtcdMember::pid).toList(), pause));
    out.table(table);
    out.table(renewals());
  }

  private Table renewals() throws Exception {
    out.progress("renewed certificates");
    Table renewed =
        new Table(
            "its certificate is renewed each four seconds",
            "renewals",
            "certificates shown",
            "scrapes on new connections",
            "failed");
    try (RenewedCertificates certificates =
        new RenewedCertificates(program, members.getFirst().url(), directory)) {
      RenewedCertificates.Seen seen = certificates.run(RENEWALS);
      renewed.row(RENEWALS, seen.certificates(), seen.scrapes(), seen.failed());
    }
    return renewed;
  }

  private interface Disturbance {
    /** Disturbs, and returns how much. */
    String run() throws Exception;
  }

  private void disturb(String what, Disturbance disturbance) throws Exception {
    out.progress(what);
    long before = findings();
    String howMuch;
    String failed;
    try (SteadyScraper scraper = new SteadyScraper(sidecar)) {
      howMuch = disturbance.run();
      rest(AFTER_SECONDS);
      failed = scraper.result();
    }
    if (!sidecar.alive()) {
      throw new IOException("the sidecar ended: " + what);
    }
    table.row(
        what,
        howMuch,
        failed,
        findings() - before,
        ProcessUsage.of(sidecar.pid()).anonymousKib() * 1024 / 1e6);
  }

  /** How many findings above info have begun until now. */
  private long findings() throws IOException {
    List<String> begun =
        Files.readAllLines(events).stream()
            .filter(line -> line.contains("\"event\":\"began\""))
            .filter(line -> !line.contains("\"severity\":\"info\""))
            .toList();
    begun.stream().skip(shown).forEach(line -> out.progress("  " + line));
    shown = begun.size();
    return shown;
  }

  private static String rest(int seconds) throws InterruptedException {
    Thread.sleep(seconds * 1000L);
    return seconds + " s";
  }

  private String requests(int seconds) throws InterruptedException {
    AtomicInteger answered = new AtomicInteger();
    long end = System.nanoTime() + seconds * 1_000_000_000L;
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < SCRAPERS; i++) {
      threads.add(
          Thread.ofPlatform()
              .start(
                  () -> {
                    try (Scraper scraper = sidecar.scraper()) {
                      while (end - System.nanoTime() > 0) {
                        scraper.scrape();
                        answered.incrementAndGet();
                      }
                    } catch (IOException refused) {
                      out.progress("  a scraper ended: " + refused.getMessage());
                    }
                  }));
    }
    for (Thread thread : threads) {
      thread.join();
    }
    return answered.get() / seconds + " a second";
  }

  private String full(int seconds) throws IOException, InterruptedException {
    disk.fill(0);
    rest(seconds);
    disk.unfill();
    return seconds + " s";
  }

  private String stopped(List<Long> others, int seconds) throws IOException, InterruptedException {
    sidecar.stop();
    try {
      signal("-STOP", others);
      rest(seconds);
    } finally {
      signal("-CONT", others);
      sidecar.resume();
    }
    return seconds + " s";
  }

  private static void signal(String signal, List<Long> processes) throws IOException {
    for (long process : processes) {
      Shell.run("kill", signal, Long.toString(process));
    }
  }
}
