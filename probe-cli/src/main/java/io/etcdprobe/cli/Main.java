package io.etcdprobe.cli;

import io.etcdprobe.cli.common.Deadline;
import io.etcdprobe.cli.common.Environment;
import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.common.OutputAudience;
import io.etcdprobe.cli.common.StopSignals;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.common.UsesEnvironment;
import io.etcdprobe.cli.common.Version;
import io.etcdprobe.cli.ioping.IopingCommand;
import io.etcdprobe.cli.settings.AccessOptions;
import io.etcdprobe.cli.settings.KubernetesOptions;
import io.etcdprobe.cli.settings.RecordingOptions;
import io.etcdprobe.cli.settings.SidecarLogin;
import io.etcdprobe.cli.usage.Help;
import io.etcdprobe.cli.usage.Mistakes;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.posix.Posix;
import io.etcdprobe.watch.kubernetes.KubernetesException;
import io.etcdprobe.watch.trace.Recorder;
import io.etcdprobe.watch.trace.Recording;
import io.etcdprobe.watch.trace.RecordingException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * The entry point. It converts every failure into a one-line message and an exit status. Commands
 * return their status to this class instead of exiting. Only a signal or a timeout, such as a
 * {@link Deadline}, ends the process earlier.
 */
public final class Main {

  private Main() {}

  /** Runs the command and exits with its status. */
  public static void main(String[] arguments) {
    boolean isSidecar = isSidecar(arguments);
    if (isSidecar) {
      StopSignals.handleStart();
    }
    leaveNoMemoryInCoreDumps();
    if (System.getenv("ETCD_PROBE_DEBUG") != null) {
      System.setProperty("org.slf4j.simpleLogger.log.io.etcdprobe", "debug");
    }
    Deadline.mayEndProcess();
    // Uses the raw stream because a PrintStream hides the cause of a write error.
    OutputStream raw = new FileOutputStream(FileDescriptor.out);
    int status;
    IntConsumer exit = Runtime.getRuntime()::halt;
    try {
      // These commands must exit even if the node's disk hangs.
      if (arguments.length > 0 && List.of("check", "can-stop").contains(arguments[0])) {
        Posix.stopAccessTimeUpdates();
        exit = Posix::exit;
      }
      status = run(arguments, Environment.system(), raw);
    } catch (Error broken) {
      // Catches Error because the JVM would otherwise exit with status 1. For etcd-probe, status 1
      // means WARNING.
      OutputAudience outputAudience = OutputAudience.of(List.of(arguments));
      outputAudience.fail("cannot run on this machine: " + broken, System.out, System.err);
      status = isSidecar ? ExitStatus.TRY_AGAIN : outputAudience.status(ExitStatus.UNKNOWN);
    }
    System.out.flush();
    System.err.flush();
    // Runtime.exit would initialize logging to log the call, and would wait for
    // shutdown hooks, which we do not use.
    exit.accept(status);
  }

  private static boolean isSidecar(String[] arguments) {
    return arguments.length > 0 && arguments[0].equals("sidecar");
  }

  /**
   * Excludes process memory from core dumps, because the memory contains passwords and keys.
   *
   * <p>The launcher script limits the size of core dumps, but that is not enough. Container images
   * do not set this limit. The kernel also ignores the limit when it pipes a dump to a program (see
   * core(5)). So this method writes to /proc/self/coredump_filter. The filter cannot be set before
   * the JVM starts, because the JVM changes it at startup.
   */
  private static void leaveNoMemoryInCoreDumps() {
    try (OutputStream filter = new FileOutputStream("/proc/self/coredump_filter")) {
      filter.write('0');
    } catch (IOException noSuchKernel) {
      // This kernel does not let us set coredump_filter. There is no other way to keep memory out
      // of core dumps.
    }
  }

  /** Runs the command and returns its exit status. */
  public static int run(String[] arguments, PrintStream out, PrintStream err) {
    return run(arguments, Environment.system(out, err), out);
  }

  /** Runs the command in an environment, which may be a recorded one. */
  static int run(String[] arguments, Environment environment, OutputStream raw) {
    if (arguments.length > 0 && arguments[0].equals("ioping")) {
      List<String> words = List.of(arguments).subList(1, arguments.length);
      return new IopingCommand(raw, environment.err()).run(words);
    }
    if (arguments.length > 0 && arguments[0].equals(KubectlPlugin.WORD)) {
      // kubectl also accepts -nNAME.
      String[] rest =
          Stream.of(arguments)
              .skip(1)
              .map(word -> word.replaceFirst("^-n(?=[a-z0-9])", "-n="))
              .toArray(String[]::new);
      try (KubernetesOptions kubernetes = new KubernetesOptions()) {
        KubectlPlugin plugin = new KubectlPlugin(kubernetes);
        return execute(
            EtcdProbe.parser(plugin, rest.length == 0 ? "" : rest[0]), rest, environment, raw);
      }
    }
    if (arguments.length == 1 && List.of("--version", "-v").contains(arguments[0])) {
      // Handles a lone --version early, to avoid reading the annotations of all commands.
      environment.out().println(Version.text());
      return ExitStatus.OK;
    }
    return execute(
        EtcdProbe.parser(arguments.length == 0 ? "" : arguments[0]), arguments, environment, raw);
  }

  private static int execute(
      CommandLine root, String[] arguments, Environment environment, OutputStream raw) {
    PrintStream out = environment.out();
    PrintStream err = environment.err();
    OutputAudience audience = OutputAudience.of(List.of(arguments));
    if (environment.inputs() instanceof Recording recording) {
      root.setDefaultValueProvider(RecordingOptions.defaults(recording));
    }
    root.setOut(new PrintWriter(out, true, out.charset()))
        .setErr(new PrintWriter(err, true, err.charset()))
        .setParameterExceptionHandler((mistake, ignored) -> {
          audience.fail(Mistakes.of(mistake), out, err);
          return ExitStatus.UNKNOWN;
        })
        .setExecutionStrategy(parsed -> {
          CommandSpec command = parsed.asCommandLineList().getLast().getCommandSpec();
          if (command.name().equals("ioping")) {
            return new IopingCommand(raw, err).run(List.of("-h"));
          }
          Optional<String> help = requestedHelp(parsed);
          if (help.isPresent()) {
            out.print(help.get());
            return ExitStatus.OK;
          }
          if (!command.subcommands().isEmpty()) {
            if (Stream.of(arguments).anyMatch(word -> word.startsWith("-"))) {
              throw new ParameterException(command.commandLine(), Mistakes.missingCommand(command));
            }
            out.print(Help.brief(command));
            return ExitStatus.UNKNOWN;
          }
          // A monitoring system would mistake a warning line for the result.
          if (!audience.monitors()) {
            AccessOptions.warnings(command)
                .forEach(warning -> err.println("etcd-probe: warning: " + warning));
          }
          if (root.getCommand() instanceof KubectlPlugin plugin) {
            plugin.select(command);
          }
          try {
            return call(parsed, command, environment, raw);
          } catch (UsageException | RecordingException refused) {
            throw new ExecutionException(command.commandLine(), refused.getMessage(), refused);
          }
        })
        .setExecutionExceptionHandler((failed, failing, parsed) -> {
          Exception cause =
              root.getCommand() instanceof KubectlPlugin plugin ? plugin.cause(failed) : failed;
          audience.fail(reason(cause, err), out, err);
          if (cause instanceof KubernetesException kubectl && !audience.monitors()) {
            new Page(err, new Style(false, false, 80)).footer("Next", kubectl.help());
          }
          return known(failed) || !isSidecar(arguments) ? ExitStatus.UNKNOWN : ExitStatus.TRY_AGAIN;
        });
    return audience.status(root.execute(arguments));
  }

  /** Calls a parsed command, and records it or replays it if the user asked for that. */
  private static int call(
      ParseResult parsed, CommandSpec command, Environment environment, OutputStream raw)
      throws UsageException {
    RecordingOptions options = RecordingOptions.of(command);
    Recording recording = options.recording(command);
    if (recording != null) {
      List<String> arguments = RecordingOptions.arguments(recording, command);
      if (recording.command().plugin()) {
        arguments.addFirst(KubectlPlugin.WORD);
      }
      environment.err().println(RecordingOptions.REPLAY_WARNING);
      return run(arguments.toArray(String[]::new), environment.through(recording), raw);
    }
    boolean plugin = parsed.commandSpec().userObject() instanceof KubectlPlugin;
    if (!plugin && !environment.inputs().replayed()) {
      SidecarLogin.offerTo(command, environment.variables());
    }
    Recorder recorder = options.recorder(command, plugin);
    UsesEnvironment.give(recorder == null ? environment : environment.through(recorder), command);
    try {
      return new CommandLine.RunLast().execute(parsed);
    } catch (ExecutionException failed) {
      if (recorder != null && failed.getCause() instanceof UsageException) {
        recorder.discard();
      }
      throw failed;
    } finally {
      if (recorder != null) {
        recorder.close(problem -> environment.err().println("etcd-probe: " + OneLine.of(problem)));
      }
    }
  }

  private static Optional<String> requestedHelp(ParseResult parsed) {
    CommandLine last = parsed.asCommandLineList().getLast();
    if (!last.getSubcommands().isEmpty() && !last.getUnmatchedArguments().isEmpty()) {
      throw new UnmatchedArgumentException(last, last.getUnmatchedArguments());
    }
    for (ParseResult level = parsed; level != null; level = level.subcommand()) {
      if (level.hasMatchedOption("--help-all")) {
        return Optional.of(Help.full(last.getCommandSpec()));
      }
      if (level.isUsageHelpRequested()) {
        return Optional.of(Help.brief(last.getCommandSpec()));
      }
      if (level.isVersionHelpRequested()) {
        return Optional.of(Version.text() + "\n");
      }
    }
    return Optional.empty();
  }

  /** Returns whether this is an expected error with a message for the user, rather than a bug. */
  private static boolean known(Exception failed) {
    return failed instanceof ProbeException
        || failed instanceof UsageException
        || failed instanceof RecordingException
        || failed instanceof KubernetesException;
  }

  private static String reason(Exception failed, PrintStream err) {
    if (System.getenv("ETCD_PROBE_DEBUG") != null) {
      failed.printStackTrace(err);
    }
    return known(failed)
        ? String.valueOf(failed.getMessage())
        : "internal error (please report this bug): " + failed;
  }
}
