package io.etcdprobe.cli.check;

import io.etcdprobe.cli.common.OutputFile;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.report.ReportFormat;
import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.report.Report;
import io.etcdprobe.fsync.ProbeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/** The output file of {@code check --output}. The file extension determines the format. */
final class ResultPage implements AutoCloseable {

  private final Path path;
  private final OutputFile file;

  private ResultPage(Path path) throws UsageException {
    this.path = path;
    this.file = OutputFile.create("--output", path);
  }

  /**
   * Creates the file before the check runs, so that an invalid name fails immediately.
   *
   * @throws UsageException if the extension is unknown, or the file exists or cannot be created
   */
  static ResultPage create(Path path) throws UsageException {
    if (ReportFormat.of(path).isEmpty()
        && !path.toString().toLowerCase(Locale.ROOT).endsWith(".json")) {
      throw new UsageException(
          "--output "
              + path
              + " names no format. Use a file name that ends in .html, .md or .json");
    }
    return new ResultPage(path);
  }

  void write(CheckReport report) throws ProbeException {
    try {
      Optional<ReportFormat> format = ReportFormat.of(path);
      if (format.isPresent()) {
        file.stream().write(format.get().render(new Report().add(report)));
      } else {
        DocumentType.CHECK.write(report, file.stream());
      }
      file.keep();
    } catch (IOException failed) {
      throw new ProbeException("cannot write " + path + ": " + failed.getMessage(), failed);
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
