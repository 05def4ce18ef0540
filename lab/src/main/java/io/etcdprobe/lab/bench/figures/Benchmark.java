package io.etcdprobe.lab.bench.figures;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * The base class of all benchmarks that run on a real disk. It provides their common arguments and
 * validates them.
 */
public abstract class Benchmark implements Callable<Integer> {

  /** The root of the repository clone, which {@code lab/run} passes as a system property. */
  protected static final Path ROOT = Path.of(System.getProperty("lab.root", "."));

  /** The default of {@code --probe}. */
  protected static final String PROBE = ROOT.resolve("etcd-probe").toString();

  @Spec CommandSpec spec;

  @Parameters(paramLabel = "DIR", description = "a directory on the disk to measure")
  Path directory;

  @Option(names = "--json", description = "print one JSON object instead of tables")
  boolean json;

  @Override
  public final Integer call() throws Exception {
    if (!Files.isDirectory(directory)) {
      throw invalid(directory + " is not a directory");
    }
    run(directory.toAbsolutePath());
    return 0;
  }

  /** Runs the benchmark in an existing directory, given as an absolute path. */
  protected abstract void run(Path directory) throws Exception;

  /** Starts the output with a description of the machine, followed by {@code details}. */
  protected final Output output(Object... details) throws IOException {
    StringBuilder host = new StringBuilder(Host.describe(directory));
    for (Object detail : details) {
      host.append(", ").append(detail);
    }
    return new Output(json, host.toString());
  }

  /**
   * Checks that integer options are not below a minimum.
   *
   * @throws ParameterException if an option is less than {@code minimum}
   */
  protected final void requireAtLeast(int minimum, String... options) {
    for (String option : options) {
      int value = spec.findOption(option).<Integer>getValue();
      if (value < minimum) {
        throw invalid(option + " must be at least " + minimum + ", not " + value);
      }
    }
  }

  /** Returns an error that is printed as one line, without a stack trace. */
  protected final ParameterException invalid(String message) {
    return new ParameterException(spec.commandLine(), message);
  }
}
