package io.etcdprobe.lab;

import io.etcdprobe.lab.backtest.Backtest;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Scores {@code risk} on real members. See {@code lab/backtest/README.md}. */
@Command(name = "backtest", description = "Scores the ranking against what members do next.")
final class BacktestCommand implements Callable<Integer> {

  @Mixin LabOptions options = new LabOptions();

  @Parameters(
      arity = "0..1",
      paramLabel = "FIRST-LAST",
      converter = Arguments.SeedRange.class,
      description = "the seeds to record first, unless the directory has them")
  Arguments.@Nullable Seeds seeds;

  @Option(
      names = "--runs",
      paramLabel = "DIR",
      converter = Arguments.Directory.class,
      description = "the directory of the recordings")
  Path runs = LabOptions.ROOT.resolve("lab/backtest");

  @Option(names = "--at-once", paramLabel = "N", description = "how many clusters run at once")
  int atOnce = 8;

  @Spec CommandSpec command;

  @Override
  public Integer call() throws IOException, InterruptedException {
    PrintWriter out = command.commandLine().getOut();
    Backtest backtest = new Backtest(runs, command.commandLine().getErr());
    Arguments.Seeds range = seeds;
    boolean complete = true;
    if (range != null) {
      options.prepareMachine();
      complete =
          backtest.record(
              IntStream.rangeClosed(range.first(), range.last()).boxed().toList(),
              atOnce,
              options.disks,
              options.etcd);
    }
    out.print(backtest.score());
    out.flush();
    return complete ? 0 : 1;
  }
}
