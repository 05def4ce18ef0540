package io.etcdprobe.examples.bench.shortruns;

import io.etcdprobe.examples.bench.figures.Arguments;
import io.etcdprobe.examples.bench.figures.Host;
import io.etcdprobe.examples.bench.figures.Output;
import io.etcdprobe.examples.lab.cluster.Group;
import io.etcdprobe.examples.lab.cluster.LoopDisk;
import io.etcdprobe.examples.lab.cluster.LoopDisk.FileSystem;
import io.etcdprobe.examples.lab.cluster.Scratch;
import io.etcdprobe.examples.process.Cleanup;
import io.etcdprobe.examples.report.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Runs {@code disk} and {@code disk --full} in turns on twenty loop devices, and compares their
 * verdicts. The block layer limits most of the devices.
 *
 * <p>Wanted: no disk passes in the short run that the full one warns of or fails.
 */
final class ShortRuns {

  private static final int DISK_MIB = 1024;
  private static final List<String> VERDICTS = List.of("PASS", "WARN", "FAIL", "INCONCLUSIVE");

  /**
   * One device.
   *
   * @param writes most writes a second, 0 for no limit
   * @param bytes most bytes a second, 0 for no limit
   */
  private record Setting(FileSystem fileSystem, int writes, long bytes) {

    String name() {
      String limit = "no limit";
      if (writes > 0) {
        limit = writes + " writes/s";
      } else if (bytes > 0) {
        limit = bytes / 1_000_000 + " MB/s";
      }
      return fileSystem.name().toLowerCase(Locale.ROOT) + ", " + limit;
    }
  }

  /** A verdict, and how long the command took from start to end. */
  private record Run(String verdict, double seconds) {}

  private ShortRuns() {}

  /** See {@code examples/bench/README.md}. */
  public static void main(String[] arguments) throws Exception {
    try {
      run(new Arguments(arguments, Set.of("at-once"), Set.of("json")));
    } catch (IllegalArgumentException usage) {
      System.err.println("bench: " + usage.getMessage());
      System.exit(2);
    } catch (ExecutionException ended) {
      System.err.println("bench: " + ended.getCause());
      System.exit(1);
    }
  }

  private static List<Setting> settings() {
    List<Setting> settings = new ArrayList<>();
    for (FileSystem fileSystem : FileSystem.values()) {
      for (int writes : new int[] {0, 4_000, 1_500, 800, 300}) {
        settings.add(new Setting(fileSystem, writes, 0));
      }
      settings.add(new Setting(fileSystem, 0, 20_000_000));
    }
    settings.add(new Setting(FileSystem.EXT4, 100, 0));
    settings.add(new Setting(FileSystem.XFS, 0, 2_000_000));
    return settings;
  }

  private static void run(Arguments given) throws Exception {
    Path directory = given.directory();
    int atOnce = given.number("at-once", 1, 1);
    String probe = given.probe();
    Output out = new Output(given.flag("json"), Host.describe(directory));
    Table table = new Table("verdicts", "disk", "short run", "s", "full run", "s in full");
    List<Setting> settings = settings();
    int alike = 0;
    int passedWrongly = 0;
    try (Cleanup cleanup = new Cleanup("bench");
        ExecutorService threads = Executors.newFixedThreadPool(atOnce)) {
      Scratch scratch = cleanup.own(new Scratch(directory));
      cleanup.own(threads::shutdownNow);
      List<Future<List<Run>>> results = new ArrayList<>();
      for (int i = 0; i < settings.size(); i++) {
        Setting setting = settings.get(i);
        String name = "d" + i;
        boolean shortFirst = i % 2 == 0;
        results.add(threads.submit(() -> both(scratch, name, setting, probe, cleanup, shortFirst)));
      }
      for (int i = 0; i < settings.size(); i++) {
        Run quick = results.get(i).get().getFirst();
        Run full = results.get(i).get().getLast();
        out.progress(settings.get(i).name() + ": " + quick + ", " + full);
        table.row(settings.get(i).name(), quick.verdict, quick.seconds, full.verdict, full.seconds);
        alike += quick.verdict.equals(full.verdict) ? 1 : 0;
        passedWrongly +=
            quick.verdict.equals("PASS") && List.of("WARN", "FAIL").contains(full.verdict) ? 1 : 0;
      }
    }
    out.table(table);
    out.note(
        alike
            + " of "
            + settings.size()
            + " verdicts alike, "
            + passedWrongly
            + " passed only in the short run");
    out.end();
  }

  /** The short run and the full one, in this order. */
  private static List<Run> both(
      Scratch scratch,
      String name,
      Setting setting,
      String probe,
      Cleanup cleanup,
      boolean shortFirst)
      throws IOException, InterruptedException {
    try (LoopDisk disk = new LoopDisk(scratch.directory(), name, setting.fileSystem, DISK_MIB);
        Group group = new Group(scratch.name(), name)) {
      group.limitWrites(disk.device(), setting.writes);
      group.limitBytes(disk.device(), setting.bytes);
      List<String> quick = List.of(probe, "disk", disk.mount().toString());
      List<String> full = List.of(probe, "disk", "--full", disk.mount().toString());
      Run first = run(group, shortFirst ? quick : full, cleanup);
      Run second = run(group, shortFirst ? full : quick, cleanup);
      return shortFirst ? List.of(first, second) : List.of(second, first);
    }
  }

  private static Run run(Group group, List<String> command, Cleanup cleanup)
      throws IOException, InterruptedException {
    long begin = System.nanoTime();
    Process process =
        group.start(
            command,
            new ProcessBuilder()
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT));
    cleanup.own(() -> Cleanup.end(process));
    int status = process.waitFor();
    if (status >= VERDICTS.size()) {
      throw new IOException(command + " ended with " + status);
    }
    return new Run(VERDICTS.get(status), (System.nanoTime() - begin) / 1e9);
  }
}
