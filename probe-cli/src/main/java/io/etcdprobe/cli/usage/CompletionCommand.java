package io.etcdprobe.cli.usage;

import io.etcdprobe.cli.common.CommandHelp;
import io.etcdprobe.cli.common.ExitStatus;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code etcd-probe completion}, which prints a shell completion script. */
@Command(
    name = "completion",
    description = {"Print a completion script for bash or zsh."})
@CommandHelp(
    page = "docs/reference/commands.md",
    examples = {
      "source <(etcd-probe completion bash) # in ~/.bashrc",
      "source <(etcd-probe completion zsh) # in ~/.zshrc"
    })
public final class CompletionCommand implements Callable<Integer> {

  enum Shell {
    bash,
    zsh
  }

  /** Only validated, because picocli writes one script for both shells. */
  @Parameters(paramLabel = "SHELL", description = "bash or zsh")
  Shell shell;

  @Spec private CommandSpec command;

  @Override
  public Integer call() {
    String script = AutoComplete.bash("etcd-probe", command.root().commandLine());
    // picocli completes file names only for Path options, but settings such as --cacert are
    // strings.
    command
        .commandLine()
        .getOut()
        .print(script.replace("compopt +o default", "compopt -o default"));
    command.commandLine().getOut().flush();
    return ExitStatus.OK;
  }
}
