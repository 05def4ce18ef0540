package io.etcdprobe.lab;

import io.etcdprobe.lab.campaign.Case;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the cases that a range of seeds draws. See {@code lab/campaign.md}. */
@Command(name = "campaign", description = "Judges check and can-stop on random faults.")
final class CampaignCommand implements Callable<Integer> {

  @Mixin CaseOptions options = new CaseOptions();

  @Parameters(
      index = "0",
      paramLabel = "FIRST-LAST",
      converter = Arguments.SeedRange.class,
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description = "the seeds, or one seed")
  Arguments.Seeds seeds = new Arguments.Seeds(1, 1);

  @Option(
      names = "--json",
      paramLabel = "FILE",
      description = "gets a line for each case. A seed that it has is only judged again")
  @Nullable Path json;

  @Option(
      names = "--traces",
      paramLabel = "DIR",
      converter = Arguments.Directory.class,
      description = "gets the recordings of each case with a violation")
  Path traces = CaseRun.RECORDINGS;

  @Override
  public Integer call() throws IOException, InterruptedException {
    return new Campaign(new CaseRun.Setting(options, traces, false), json)
        .run(IntStream.rangeClosed(seeds.first(), seeds.last()).mapToObj(Case::draw).toList());
  }
}
