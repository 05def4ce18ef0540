package io.etcdprobe.lab.bench.parts;

import io.etcdprobe.core.disk.DiskObserver;
import io.etcdprobe.core.disk.WritePattern;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.lab.process.GatedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the disk probe in a new JVM, as a user would. This way, the benchmark's earlier work cannot
 * warm up the JIT compiler for the probe.
 */
public final class ProbeProcess implements AutoCloseable {

  private final Path output;
  private final GatedProcess process;

  public ProbeProcess(ProbeJob job) throws IOException {
    output = Files.createTempFile("etcd-probe-bench-", ".out");
    process = new GatedProcess(command(job), output);
  }

  private static List<String> command(ProbeJob job) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of("-XX:+UseSerialGC", "-Xmx64m", "--enable-native-access=ALL-UNNAMED", "-cp"));
    command.add(System.getProperty("java.class.path"));
    command.add(ProbeProcess.class.getName());
    command.addAll(
        List.of(
            job.directory().toString(),
            job.pattern().name(),
            Double.toString(job.ratePerSecond()),
            Integer.toString(job.size()),
            Long.toString(job.nanos()),
            Long.toString(job.warmupNanos())));
    return command;
  }

  public long pid() {
    return process.pid();
  }

  /** Starts the measurement and waits for the result. */
  public ProbeResult run(long timeoutSeconds) throws IOException, InterruptedException {
    process.go();
    process.await(timeoutSeconds);
    return ProbeResult.decode(Files.readAllLines(output));
  }

  @Override
  public void close() throws IOException {
    process.close();
    Files.deleteIfExists(output);
  }

  /** Runs in the child process. Reads one job from the arguments and prints its result. */
  @SuppressWarnings("SystemOut") // The parent process reads this output.
  public static void main(String[] arguments) {
    ProbeJob job =
        new ProbeJob(
            Path.of(arguments[0]),
            WritePattern.valueOf(arguments[1]),
            Double.parseDouble(arguments[2]),
            Integer.parseInt(arguments[3]),
            Long.parseLong(arguments[4]),
            Long.parseLong(arguments[5]));
    try {
      System.out.print(ProbeResult.of(job.run(DiskObserver.NONE)).encoded());
    } catch (ProbeException failed) {
      System.out.println(failed.getMessage());
      System.exit(1);
    }
  }
}
