package io.etcdprobe.lab;

import io.etcdprobe.lab.bench.Bench;
import io.etcdprobe.lab.messages.MessagesCommand;
import io.etcdprobe.lab.messages.ScoreLogsCommand;
import java.io.IOException;
import java.nio.file.FileSystemException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * The commands of {@code lab/run} that need a Maven build. {@code lab/README.md} says which
 * question each answers.
 */
@Command(
    name = "lab/run",
    scope = ScopeType.INHERIT,
    showDefaultValues = true,
    subcommands = {
      NightCommand.class,
      CampaignCommand.class,
      RecordCommand.class,
      BacktestCommand.class,
      ScenarioCommand.class,
      ScoreLogsCommand.class,
      MessagesCommand.class,
      CostComparison.class,
      ProtectCommand.class,
      DefragComparison.class,
      Bench.class
    })
public final class Lab {

  private static final int EXIT_UNAVAILABLE = 3;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "show this help")
  boolean help;

  private Lab() {}

  /** Runs a command. Exits with 1 if a run failed, 2 for a usage error, and 3 if it cannot run. */
  public static void main(String[] arguments) {
    System.exit(commandLine().execute(arguments));
  }

  /** Returns the parser, which reports expected errors without a stack trace. */
  public static CommandLine commandLine() {
    return new CommandLine(new Lab())
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setParameterExceptionHandler((error, arguments) -> usage(error.getCommandLine(), error))
        .setExecutionExceptionHandler((error, command, parsed) -> {
          if (error instanceof IllegalArgumentException) {
            return usage(command, error);
          }
          if (error instanceof IOException) {
            // The message of a FileSystemException is often only a path.
            command
                .getErr()
                .println(
                    "lab: " + (error instanceof FileSystemException ? error : error.getMessage()));
            return EXIT_UNAVAILABLE;
          }
          throw error;
        });
  }

  private static int usage(CommandLine command, Exception error) {
    command.getErr().println("lab: " + error.getMessage() + " (see --help)");
    return ExitCode.USAGE;
  }
}
