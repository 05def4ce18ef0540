package io.etcdprobe.cli.compare;

import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.common.ProbeCommand;
import io.etcdprobe.cli.common.ResultFile;
import io.etcdprobe.cli.common.Screen;
import io.etcdprobe.cli.common.TextOrJson;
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
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code etcd-probe compare}: compares disks by the results of {@code disk}. */
@Command(
    name = "compare",
    description = {
      "Compares disks: which one is better, by how much, and whether that is more than chance.",
      "",
      "  etcd-probe disk --output before.json /var/lib/etcd",
      "  etcd-probe disk --output after.json /mnt/new",
      "  etcd-probe compare before.json after.json",
      ""
    },
    exitCodeList = {
      "0:compared; with --fail-if worse: no disk is worse than the first",
      "2:with --fail-if worse: a disk is worse than the first",
      "3:wrong usage, or the results cannot be compared; with --fail-if worse also: the runs are"
          + " too short to decide, or the processors were too busy"
    })
public final class CompareCommand extends ProbeCommand {

  private static final int MOST = 20;

  /** What may end the command with status 2. */
  // The name is what the user types.
  enum Failure {
    worse
  }

  @Parameters(
      paramLabel = "FILE",
      arity = "1..*",
      description =
          "JSON of etcd-probe disk, two files or more; the first is the reference, for example the"
              + " present disk")
  private List<Path> files;

  @Option(
      names = "--fail-if",
      paramLabel = "worse",
      description = "exit with status 2 if a disk is significantly worse than the first")
  private @Nullable Failure failure;

  @Mixin private final TextOrJson format = new TextOrJson();

  @Option(names = "--no-color", description = "no colours (as with NO_COLOR set)")
  private boolean noColor;

  @Override
  public Integer call() throws Exception {
    Comparison comparison = comparison();
    format.print(
        out -> CompareText.render(comparison, Screen.style(noColor), out),
        out -> DocumentType.COMPARE.write(comparison, out));
    return failure == null ? ExitStatus.OK : ExitStatus.of(comparison.notWorse());
  }

  private Comparison comparison() throws UsageException {
    if (files.size() < 2 || files.size() > MOST) {
      throw new UsageException(
          files.size() < 2
              ? files.getFirst() + " is one result; give two or more"
              : files.size() + " results are too many; give " + MOST + " at most");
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
