package io.etcdprobe.cli.disk;

import io.etcdprobe.cli.common.OutputFile;
import io.etcdprobe.cli.common.ResultOutput;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.common.Version;
import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.export.hdr.HistogramLog;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.report.DiskChapter;
import io.etcdprobe.fsync.ProbeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Defines the options for a disk run's additional output files and writes those files. Each file
 * must be new and is created before the measurement starts.
 */
final class DiskFiles implements AutoCloseable {

  @Mixin
  private final ResultOutput<DiskReport> output =
      new ResultOutput<>(DocumentType.DISK, DiskChapter::new);

  @Option(
      names = "--hdr",
      paramLabel = "FILE",
      description = "also save an HdrHistogram log in a new file")
  private @Nullable Path hdr;

  private @Nullable OutputFile log;
  private @Nullable HistogramLog histograms;

  /**
   * Creates the files that the user requested.
   *
   * @throws UsageException if a file cannot be created. No files are left behind in that case
   */
  void create() throws UsageException, IOException {
    try {
      output.open();
      log = hdr == null ? null : OutputFile.create("--hdr", hdr);
    } catch (UsageException refused) {
      close();
      throw refused;
    }
  }

  /**
   * Starts the histogram log when a run starts.
   *
   * @param target the path being measured
   */
  void begin(String target) {
    if (log != null) {
      histograms = new HistogramLog(log.stream(), Version.number(), "disk", target);
      log.keep();
    }
  }

  /** Adds the latencies of a one-second interval to the histogram log. */
  void interval(Phase phase, Instant start, Instant end, Histogram histogram) {
    if (histograms != null) {
      histograms.interval(phase, start, end, histogram);
    }
  }

  /**
   * Writes the result of the run and closes the files.
   *
   * @return one error message for each file that could not be written
   */
  List<String> end(DiskReport report) {
    List<String> lost = new ArrayList<>();
    try {
      output.write(report);
    } catch (ProbeException failed) {
      lost.add(String.valueOf(failed.getMessage()));
    }
    try {
      closeLog();
    } catch (IOException failed) {
      lost.add("--hdr: cannot write " + hdr + ": " + failed.getMessage());
    }
    return lost;
  }

  boolean savesResult() {
    return output.isGiven();
  }

  /** Returns the error for a report that could not be printed. */
  ProbeException notPrinted() {
    return output.notPrinted();
  }

  /** Closes the files that are still open and deletes any that contain no result. */
  @Override
  public void close() throws IOException {
    try {
      closeLog();
    } finally {
      output.close();
    }
  }

  private void closeLog() throws IOException {
    HistogramLog lines = histograms;
    OutputFile file = log;
    histograms = null;
    log = null;
    try {
      if (lines != null) {
        lines.close();
      }
    } finally {
      if (file != null) {
        file.close();
      }
    }
  }
}
