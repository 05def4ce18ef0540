package io.etcdprobe.cli.compare;

import io.etcdprobe.cli.common.CommandHelp;
import io.etcdprobe.cli.common.Display;
import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.common.FormatOption;
import io.etcdprobe.cli.common.ProbeCommand;
import io.etcdprobe.cli.common.ResultFile;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.common.Version;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.compare.Comparison;
import io.etcdprobe.core.disk.compare.DiskComparison;
import io.etcdprobe.core.disk.compare.IncomparableException;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.text.disk.CompareText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * Implements {@code etcd-probe compare}, which compares disks using saved results of {@code disk}.
 */
@Command(
    name = "compare",
    description = {"Rank saved disk results in one table."},
    exitCodeList = {
      "0:OK: the results were compared, whatever their verdicts are",
      "3:UNKNOWN: the results cannot be compared, or a usage error"
    })
@CommandHelp(
    task = CommandHelp.Task.TEST,
    examples = {
      "sudo etcd-probe disk --output old.json /var/lib/etcd",
      "sudo etcd-probe disk --output new.json /mnt/new",
      "etcd-probe compare old.json new.json"
    },
    options = {"--format"})
public final class CompareCommand extends ProbeCommand {

  private static final int MAX_FILES = 20;

  @Parameters(paramLabel = "FILE", arity = "1..*", description = "2 to 20 results of disk")
  private List<Path> files;

  @Mixin private final FormatOption format = FormatOption.textOrJson();

  @Mixin private final Display display = new Display();

  @Override
  public Integer call() throws Exception {
    Comparison comparison = comparison();
    format.print(
        out -> CompareText.render(comparison, display.style(), out),
        out -> DocumentType.COMPARE.write(comparison, out));
    return ExitStatus.OK;
  }

  private Comparison comparison() throws UsageException {
    if (files.size() < 2 || files.size() > MAX_FILES) {
      throw new UsageException(
          files.size() < 2
              ? "only one result to compare. Pass two or more files."
              : "too many results. Pass at most " + MAX_FILES + " files.");
    }
    List<String> names = new ArrayList<>();
    List<DiskReport> results = new ArrayList<>();
    for (Path file : files) {
      names.add(file.toString());
      results.add(ResultFile.read(file, DocumentType.DISK::read));
    }
    try {
      return DiskComparison.of(Version.number(), names, results);
    } catch (IncomparableException refused) {
      throw new UsageException(String.valueOf(refused.getMessage()));
    }
  }
}
