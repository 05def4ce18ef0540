package io.etcdprobe.cli.ioping;

import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.common.StopSignals;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.ioping.IopingArguments.Flag;
import io.etcdprobe.core.disk.ioping.RequestReport;
import io.etcdprobe.fsync.ioping.IopingException;
import io.etcdprobe.fsync.ioping.IopingOptions;
import io.etcdprobe.fsync.ioping.IopingRun;
import io.etcdprobe.fsync.posix.Terminal;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code etcd-probe ioping}, which supports all of ioping's flags. It does not use
 * picocli for parsing, because picocli does not support {@code -count 10} and {@code -WWW}.
 */
public final class IopingCommand {

  /** The exit status that a shell reports after a write to a closed pipe (128 + SIGPIPE). */
  private static final int BROKEN_PIPE = 141;

  /** The exit status that a shell reports after an unhandled interrupt (128 + SIGINT). */
  private static final int INTERRUPTED = 130;

  /** The exit status that ioping uses after a second interrupt. */
  private static final int INTERRUPTED_TWICE = 4;

  private final OutputStream out;
  private final PrintStream err;

  public IopingCommand(OutputStream out, PrintStream err) {
    this.out = out;
    this.err = err;
  }

  /** Runs the command and returns its exit status. */
  public int run(List<String> words) {
    if (words.isEmpty()) {
      return print(IopingUsage.text(), IopingException.USAGE);
    }
    IopingArguments arguments;
    try {
      arguments = IopingArguments.parse(words);
    } catch (UsageException refused) {
      printError(String.valueOf(refused.getMessage()) + " (see etcd-probe ioping -h)");
      return words.contains("--verdict") ? ExitStatus.UNKNOWN : IopingException.USAGE;
    }
    if (arguments.given(Flag.HELP)) {
      return print(IopingUsage.text(), ExitStatus.OK);
    }
    if (arguments.given(Flag.VERSION)) {
      // Print exactly the line that the original ioping prints, because scripts compare the whole
      // line. Our own version is shown by etcd-probe --version.
      return print("ioping " + IopingUsage.IOPING_VERSION + "\n", ExitStatus.OK);
    }
    int failed = arguments.given(Flag.VERDICT) ? ExitStatus.UNKNOWN : IopingException.REQUEST;
    Interrupts interrupts = new Interrupts();
    StopSignals.handleInterrupt(interrupts::stop, interrupts::close, INTERRUPTED_TWICE);
    try (IopingOutput output = interrupts.open(arguments, out, err)) {
      return run(arguments, output, interrupts);
    } catch (UsageException refused) {
      printError(refused.getMessage());
      return arguments.given(Flag.VERDICT) ? ExitStatus.UNKNOWN : IopingException.USAGE;
    } catch (IopingException refused) {
      printError(refused.getMessage());
      return arguments.given(Flag.VERDICT) ? ExitStatus.UNKNOWN : refused.status();
    } catch (UncheckedIOException lost) {
      return lost(lost.getCause(), failed);
    } catch (IOException lost) {
      return lost(lost, failed);
    }
  }

  private int run(IopingArguments arguments, IopingOutput output, Interrupts interrupts)
      throws IopingException, IOException {
    try (OutputStream nowhere = IopingOutput.nowhere();
        IopingRun run =
            IopingRun.open(arguments.options(), this::printError, output.jitWarmup(nowhere))) {
      interrupts.run = run;
      IopingOptions.WriteMode write = arguments.options().write();
      if (write.writes() == 0 && Terminal.STDERR.interactive()) {
        printError("these reads do not predict etcd's writes. Use etcd-probe disk for that.");
      }
      RequestReport report;
      try {
        report = run.make(output);
      } catch (IopingException failed) {
        output.flush();
        throw failed;
      }
      output.end(report);
      return report.verdict() == null ? ExitStatus.OK : ExitStatus.of(report.verdict().status());
    }
  }

  /** Handles Ctrl-C. Stops the measurement if it has started, and closes the output. */
  private static final class Interrupts {
    private volatile @Nullable IopingRun run;
    private @Nullable IopingOutput output;

    synchronized IopingOutput open(IopingArguments arguments, OutputStream out, PrintStream err)
        throws UsageException {
      IopingOutput opened = IopingOutput.open(arguments, out, err);
      output = opened;
      return opened;
    }

    void stop() {
      IopingRun running = run;
      if (running == null) {
        StopSignals.end(this::close, INTERRUPTED);
      } else {
        running.stop();
      }
    }

    /** Closes the output, which removes the histogram log if it is empty. */
    synchronized void close() {
      if (output != null) {
        try {
          output.close();
        } catch (IOException ignored) {
          // The process is about to exit, so do not report the error.
        }
      }
    }
  }

  private int print(String text, int status) {
    try {
      out.write(text.getBytes(StandardCharsets.UTF_8));
      out.flush();
      return status;
    } catch (IOException failed) {
      return lost(failed, IopingException.REQUEST);
    }
  }

  private int lost(@Nullable IOException failed, int status) {
    String reason = failed == null ? "" : String.valueOf(failed.getMessage());
    if (reason.contains("Broken pipe")) {
      // The reader closed the pipe because it has seen enough, like head(1).
      return BROKEN_PIPE;
    }
    printError("cannot write the output: " + reason);
    return status;
  }

  private void printError(@Nullable String message) {
    String line = String.valueOf(message);
    err.println(
        "ioping: " + line.replaceAll("\\s*[\\r\\n]+\\s*", " ").replaceAll("\\p{Cntrl}", "?"));
  }
}
