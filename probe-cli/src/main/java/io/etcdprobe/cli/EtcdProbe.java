package io.etcdprobe.cli;

import io.etcdprobe.cli.canstop.CanStopCommand;
import io.etcdprobe.cli.check.CheckCommand;
import io.etcdprobe.cli.common.CommandHelp;
import io.etcdprobe.cli.defrag.DefragCommand;
import io.etcdprobe.cli.disk.DiskCommand;
import io.etcdprobe.cli.explain.ExplainCommand;
import io.etcdprobe.cli.ioping.IopingHelp;
import io.etcdprobe.cli.preflight.PreflightCommand;
import io.etcdprobe.cli.risk.RiskCommand;
import io.etcdprobe.cli.sidecar.SidecarCommand;
import io.etcdprobe.cli.top.TopCommand;
import io.etcdprobe.cli.usage.Aliases;
import io.etcdprobe.cli.usage.CompletionCommand;
import io.etcdprobe.cli.usage.Help;
import io.etcdprobe.cli.watch.DemoCommand;
import io.etcdprobe.cli.watch.WatchCommand;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** The root command, which always requires a subcommand. */
@Command(
    name = "etcd-probe",
    description = {"Find out whether a disk, CPU or network problem will take etcd down."},
    exitCodeList = {"0:OK", "1:WARNING", "2:CRITICAL", "3:UNKNOWN: no result, or a usage error"})
@CommandHelp(
    page = "docs/README.md",
    examples = {
      "sudo etcd-probe check # check this node and its cluster",
      "etcd-probe demo # try it without a cluster"
    })
public final class EtcdProbe {

  /** All subcommands, in the order in which the help lists them. */
  private static final List<Class<?>> COMMANDS =
      List.of(
          CheckCommand.class,
          RiskCommand.class,
          WatchCommand.class,
          TopCommand.class,
          DemoCommand.class,
          ExplainCommand.class,
          DiskCommand.class,
          PreflightCommand.class,
          CanStopCommand.class,
          DefragCommand.class,
          SidecarCommand.class,
          IopingHelp.class,
          CompletionCommand.class);

  private EtcdProbe() {}

  /** Returns a parser for all commands. */
  public static CommandLine parser() {
    return parser(new EtcdProbe(), COMMANDS, _ -> {});
  }

  /**
   * Returns a parser for a command line that starts with {@code firstWord}. If that word is a
   * command name, the parser omits the other commands, because reading their annotations is slow.
   */
  static CommandLine parser(String firstWord) {
    return parser(
        new EtcdProbe(),
        firstWord.equals("completion") ? COMMANDS : named(COMMANDS, firstWord),
        _ -> {});
  }

  /** Returns a parser for the kubectl plugin, like {@link #parser(String)}. */
  static CommandLine parser(KubectlPlugin plugin, String firstWord) {
    return parser(plugin, named(KubectlPlugin.COMMANDS, firstWord), plugin::adapt);
  }

  private static List<Class<?>> named(List<Class<?>> commands, String word) {
    List<Class<?>> named =
        commands.stream()
            .filter(type ->
                Objects.requireNonNull(type.getAnnotation(Command.class)).name().equals(word))
            .toList();
    return named.isEmpty() ? commands : named;
  }

  private static CommandLine parser(
      Object program, List<Class<?>> commands, Consumer<CommandSpec> adapt) {
    CommandLine root = new CommandLine(program);
    // Wraps each command in its own CommandLine. picocli applies a command's modelTransformer only
    // in the CommandLine constructor, and the ioping command needs its modelTransformer.
    commands.forEach(type -> root.addSubcommand(new CommandLine(type)));
    root.getSubcommands().values().forEach(command -> adapt.accept(command.getCommandSpec()));
    Help.addOptionsTo(root.getCommandSpec());
    Aliases.addTo(root.getCommandSpec());
    return root.setCaseInsensitiveEnumValuesAllowed(true)
        // Otherwise -output would mean -o utput.
        .setPosixClusteredShortOptionsAllowed(false)
        // The word after a misspelled option may be a password, so it must not become an operand.
        .setStopAtUnmatched(true)
        // The previous call allows them as a side effect.
        .setUnmatchedArgumentsAllowed(false)
        // Disables @file expansion, because a directory can be named @backup, and file contents
        // must not appear in error messages.
        .setExpandAtFiles(false);
  }
}
