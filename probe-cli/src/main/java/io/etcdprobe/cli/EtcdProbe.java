package io.etcdprobe.cli;

import io.etcdprobe.cli.canstop.CanStopCommand;
import io.etcdprobe.cli.check.CheckCommand;
import io.etcdprobe.cli.common.Version;
import io.etcdprobe.cli.compare.CompareCommand;
import io.etcdprobe.cli.disk.DiskCommand;
import io.etcdprobe.cli.explain.ExplainCommand;
import io.etcdprobe.cli.ioping.IopingHelp;
import io.etcdprobe.cli.preflight.PreflightCommand;
import io.etcdprobe.cli.reference.CompletionCommand;
import io.etcdprobe.cli.reference.ManualCommand;
import io.etcdprobe.cli.report.ReportCommand;
import io.etcdprobe.cli.sidecar.SidecarCommand;
import io.etcdprobe.cli.top.TopCommand;
import io.etcdprobe.cli.watch.WatchCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;

/** The command itself; it always needs a subcommand. */
@Command(
    name = "etcd-probe",
    versionProvider = Version.class,
    mixinStandardHelpOptions = true,
    description =
        "Checks whether a node's disk, processor or network endangers the etcd control plane.",
    subcommands = {
      CheckCommand.class,
      DiskCommand.class,
      CompareCommand.class,
      IopingHelp.class,
      WatchCommand.class,
      CanStopCommand.class,
      TopCommand.class,
      SidecarCommand.class,
      PreflightCommand.class,
      ExplainCommand.class,
      ReportCommand.class,
      CompletionCommand.class,
      ManualCommand.class,
      HelpCommand.class
    },
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:pass",
      "1:warning",
      "2:fail",
      "3:inconclusive, wrong usage, or it could not be measured"
    })
final class EtcdProbe {}
