package io.etcdprobe.lab.bench.distribution;

import io.etcdprobe.lab.bench.figures.Benchmark;
import io.etcdprobe.lab.bench.figures.Output;
import io.etcdprobe.lab.bench.figures.RatioMedian;
import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.lab.report.Table;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the size of each archive and package from the last build. It also measures how long
 * short commands take from start to exit. For comparison, the commands run alternately with this
 * build and with another build.
 *
 * <p>The archive should be at most 45 MB, and a command should start within 0.6s.
 */
@Command(
    name = "distribution",
    description = "Measures the size of the packages and the start time of commands.")
public final class SizeAndStart extends Benchmark {

  private static final int BUFFER = 1 << 16;

  @Option(names = "--starts", description = "starts of each command")
  int starts = 40;

  @Option(names = "--probe", description = "the etcd-probe command to measure")
  String probe = PROBE;

  @Option(names = "--against", description = "etcd-probe of another build, to compare start times")
  String against = "";

  @Override
  protected void run(Path directory) throws Exception {
    requireAtLeast(1, "--starts");
    Output out = output();
    out.table(sizes(ROOT.resolve("probe-cli/target")));
    if (!against.isEmpty()) {
      try (Cleanup cleanup = new Cleanup("bench")) {
        Table table =
            new Table(
                "from start to end, ms",
                "command",
                "ours",
                "theirs",
                "ratio",
                "at least",
                "at most");
        for (List<String> command :
            List.of(
                List.of("--version"), List.of("ioping", "-c", "1", "-q", directory.toString()))) {
          out.progress(command.getFirst());
          compare(table, cleanup, command, probe, against, starts);
        }
        out.table(table);
      }
    }
    out.end();
  }

  private static Table sizes(Path target) throws IOException {
    Table table = new Table("sizes, MB", "file", "packed", "unpacked");
    try (Stream<Path> files = Files.list(target)) {
      for (Path file : files.sorted().toList()) {
        String name = file.getFileName().toString();
        if (name.endsWith(".tar.gz")) {
          table.row(name, Files.size(file) / 1e6, unpacked(file) / 1e6);
        } else if (name.endsWith(".deb") || name.endsWith(".rpm")) {
          table.row(name, Files.size(file) / 1e6, "");
        }
      }
    }
    return table;
  }

  private static long unpacked(Path archive) throws IOException {
    try (InputStream file = Files.newInputStream(archive);
        InputStream tar = new GZIPInputStream(file, BUFFER)) {
      return tar.transferTo(OutputStream.nullOutputStream());
    }
  }

  private static void compare(
      Table table, Cleanup cleanup, List<String> command, String ours, String theirs, int starts)
      throws IOException, InterruptedException {
    double[] own = new double[starts];
    double[] other = new double[starts];
    double[] ratios = new double[starts];
    // Discard the first run of each program, because in that run the program must read its files
    // from disk.
    start(cleanup, ours, command);
    start(cleanup, theirs, command);
    for (int i = 0; i < starts; i++) {
      boolean oursFirst = i % 2 == 0;
      double first = start(cleanup, oursFirst ? ours : theirs, command);
      double second = start(cleanup, oursFirst ? theirs : ours, command);
      own[i] = oursFirst ? first : second;
      other[i] = oursFirst ? second : first;
      ratios[i] = own[i] / other[i];
    }
    double[] interval = RatioMedian.intervalOfMedian(ratios);
    table.row(
        command.getFirst(),
        RatioMedian.median(own),
        RatioMedian.median(other),
        RatioMedian.median(ratios),
        interval[0],
        interval[1]);
  }

  private static double start(Cleanup cleanup, String program, List<String> command)
      throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of(program));
    words.addAll(command);
    long begin = System.nanoTime();
    Process process =
        new ProcessBuilder(words)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    cleanup.own(() -> Cleanup.terminate(process));
    if (process.waitFor() != 0) {
      throw new IOException(words + " failed");
    }
    return (System.nanoTime() - begin) / 1e6;
  }
}
