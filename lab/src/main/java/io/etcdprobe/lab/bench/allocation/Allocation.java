package io.etcdprobe.lab.bench.allocation;

import io.etcdprobe.core.disk.DiskObserver;
import io.etcdprobe.core.disk.DiskProgress;
import io.etcdprobe.core.disk.WritePattern;
import io.etcdprobe.lab.bench.figures.Benchmark;
import io.etcdprobe.lab.bench.figures.Output;
import io.etcdprobe.lab.bench.figures.RatioMedian;
import io.etcdprobe.lab.bench.parts.ProbeJob;
import io.etcdprobe.lab.report.Table;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures how many bytes the disk probe's writer thread allocates during a run. The count is
 * sampled once per second. The target is 0 bytes per operation. The target does not apply to a
 * second in which the probe starts a new WAL segment.
 */
@Command(name = "allocation", description = "Counts the bytes that the measured loop allocates.")
public final class Allocation extends Benchmark {

  private static final String THREAD = "wal-writer";

  private record Sample(long operations, long bytes) {}

  @Option(names = "--pattern", description = "one of ${COMPLETION-CANDIDATES}")
  WritePattern pattern = WritePattern.FIO;

  @Option(names = "--rate", description = "writes per second; 0 for back to back")
  int rate = 1000;

  @Option(names = "--size", description = "bytes per write")
  int size = 2300;

  @Option(names = "--seconds", description = "how long to measure")
  int seconds = 6;

  @Override
  protected void run(Path directory) throws Exception {
    requireAtLeast(0, "--rate");
    requireAtLeast(1, "--size");
    requireAtLeast(2, "--seconds");
    ProbeJob job =
        new ProbeJob(directory, pattern, rate, size, seconds * 1_000_000_000L, 2_000_000_000L);
    Output out = output();
    List<Sample> samples = new ArrayList<>();
    job.run(
        new DiskObserver() {
          @Override
          public void progress(DiskProgress progress) {
            long bytes = allocatedBytes();
            if (progress.part() != DiskProgress.Part.WARM_UP && bytes >= 0) {
              samples.add(new Sample(progress.batches(), bytes));
            }
          }
        });
    out.table(table(samples));
    out.end();
  }

  private static Table table(List<Sample> samples) {
    Table table =
        new Table("allocated by " + THREAD, "second", "operations", "bytes", "bytes/operation");
    for (int i = 1; i < samples.size(); i++) {
      long operations = samples.get(i).operations - samples.get(i - 1).operations;
      long bytes = samples.get(i).bytes - samples.get(i - 1).bytes;
      table.row(i, operations, bytes, RatioMedian.of(bytes, operations));
    }
    return table;
  }

  /**
   * Returns the bytes that the writer threads have allocated since they started, or -1 if none is
   * running.
   */
  private static long allocatedBytes() {
    if (!(ManagementFactory.getThreadMXBean() instanceof com.sun.management.ThreadMXBean threads)) {
      return -1;
    }
    long bytes = -1;
    for (var info : threads.getThreadInfo(threads.getAllThreadIds())) {
      if (info != null && info.getThreadName().startsWith(THREAD)) {
        bytes = Math.max(0, bytes) + threads.getThreadAllocatedBytes(info.getThreadId());
      }
    }
    return bytes;
  }
}
