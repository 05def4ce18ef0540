package io.etcdprobe.cli.reference;

import io.etcdprobe.cli.common.CommandHelp;
import io.etcdprobe.cli.common.ExitStatus;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code etcd-probe completion}, which prints a shell completion script. */
@Command(
    name = "completion",
    description = {"Print a completion script for bash, zsh or fish."})
@CommandHelp(
    examples = {
      "source <(etcd-probe completion bash)",
      "etcd-probe completion zsh > \"${fpath[1]}/_etcd-probe\"",
      "etcd-probe completion fish > ~/.config/fish/completions/etcd-probe.fish"
    })
public final class CompletionCommand implements Callable<Integer> {

  @Parameters(paramLabel = "SHELL", description = "bash, zsh or fish")
  private Completion shell;

  @Spec private CommandSpec command;

  @Override
  public Integer call() {
    command.commandLine().getOut().print(shell.of(command.root()));
    command.commandLine().getOut().flush();
    return ExitStatus.OK;
  }
}
