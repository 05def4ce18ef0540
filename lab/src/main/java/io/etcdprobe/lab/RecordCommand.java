package io.etcdprobe.lab;

import io.etcdprobe.lab.campaign.Baseline;
import io.etcdprobe.lab.campaign.Case;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Records cases of the {@link Baseline}, which unit tests then replay. */
@Command(name = "record", description = "Records the cases of the baseline that DIR lacks.")
final class RecordCommand implements Callable<Integer> {

  @Mixin CaseOptions options = new CaseOptions();

  @Parameters(
      index = "0",
      paramLabel = "DIR",
      converter = Arguments.Directory.class,
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description = "usually lab/recordings")
  Path directory = Path.of("");

  @Parameters(
      index = "1..*",
      paramLabel = "CASE",
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description = "all by default")
  List<String> names = new ArrayList<>();

  @Override
  public Integer call() throws IOException, InterruptedException {
    List<Case> cases =
        Baseline.cases().stream()
            .filter(each -> names.isEmpty() || names.contains(each.name()))
            .toList();
    if (cases.size() < names.size()) {
      throw new IllegalArgumentException("a named case is not in Baseline.java");
    }
    CaseRun.Setting setting = new CaseRun.Setting(options, directory, true);
    return new Campaign(setting, null)
        .run(
            cases.stream()
                .filter(each -> Files.notExists(setting.recording(each).truthFile()))
                .toList());
  }
}
