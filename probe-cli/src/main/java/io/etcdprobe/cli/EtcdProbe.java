package io.etcdprobe.cli;

import io.etcdprobe.cli.canstop.CanStopCommand;
import io.etcdprobe.cli.check.CheckCommand;
import io.etcdprobe.cli.common.CommandHelp;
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
import io.etcdprobe.cli.watch.DemoCommand;
import io.etcdprobe.cli.watch.WatchCommand;
import picocli.CommandLine.Command;

/** The command itself; it always needs a subcommand. */
@Command(
    name = "etcd-probe",
    description = {"Find out whether a disk, CPU or network problem will take etcd down."},
    exitCodeList = {"0:OK", "1:WARNING", "2:CRITICAL", "3:UNKNOWN: no result, or a usage error"},
    subcommands = {
      CheckCommand.class,
      WatchCommand.class,
      TopCommand.class,
      DemoCommand.class,
      ExplainCommand.class,
      DiskCommand.class,
      CompareCommand.class,
      PreflightCommand.class,
      CanStopCommand.class,
      SidecarCommand.class,
      ReportCommand.class,
      IopingHelp.class,
      CompletionCommand.class,
      ManualCommand.class
    })
@CommandHelp(
    examples = {
      "sudo etcd-probe check # check this node and its cluster",
      "etcd-probe check --endpoints 10.0.0.1:2379 # check a remote cluster",
      "etcd-probe demo # try it without a cluster"
    })
final class EtcdProbe {}
