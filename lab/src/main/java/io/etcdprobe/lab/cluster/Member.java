package io.etcdprobe.lab.cluster;

import io.etcdprobe.lab.process.Cleanup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs a real etcd member with its own disk and cgroups. */
public final class Member implements AutoCloseable {

  private static final int STOP_SECONDS = 10;

  private final String name;
  private final Path log;
  private final LoopDisk disk;
  private final Group group;
  private final Addresses addresses;
  private final List<String> extraArguments;
  private Path program;
  private @Nullable Process process;
  private @Nullable NodeView node;

  /** The etcd process, which is a child of {@link #process} if the member has a node. */
  private @Nullable ProcessHandle etcd;

  /**
   * Creates a member without starting it.
   *
   * @param program the path of the etcd binary
   * @param addresses the URLs that the member listens on and advertises
   * @param extraArguments additional command-line arguments for etcd
   */
  Member(
      String name,
      Path program,
      Path directory,
      LoopDisk disk,
      Group group,
      Addresses addresses,
      List<String> extraArguments) {
    this.name = name;
    this.program = program;
    this.log = directory.resolve(name + ".log");
    this.disk = disk;
    this.group = group;
    this.addresses = addresses;
    this.extraArguments = extraArguments;
  }

  public String name() {
    return name;
  }

  public Addresses addresses() {
    return addresses;
  }

  /** Sets the etcd binary that the member uses from its next start. */
  public synchronized void upgrade(Path other) {
    program = other;
  }

  /** Lets the member run on its own node from its next start. */
  synchronized void placeOn(NodeView view) {
    node = view;
  }

  /** Returns the member's node, which exists only if the cluster's plan asks for nodes. */
  public synchronized NodeView node() {
    return Objects.requireNonNull(node);
  }

  public LoopDisk disk() {
    return disk;
  }

  public Group group() {
    return group;
  }

  /** Returns the process ID, or -1 if the member is not running. */
  public synchronized long pid() {
    return process != null && etcd != null && process.isAlive() ? etcd.pid() : -1;
  }

  /**
   * Starts the member with its existing data directory.
   *
   * @param cluster the initial cluster, in the form {@code NAME=URL,...}
   * @param state the initial cluster state, either {@code new} or {@code existing}
   */
  synchronized void start(String cluster, String state) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                program.toString(),
                "--name=" + name,
                "--data-dir=" + data(),
                "--initial-cluster=" + cluster,
                "--initial-cluster-state=" + state,
                "--initial-cluster-token=lab",
                "--logger=zap",
                "--log-outputs=stderr"));
    command.addAll(addresses.arguments());
    command.addAll(extraArguments);
    process =
        group.start(
            node == null ? command : node.install(command, log),
            new ProcessBuilder()
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())));
    etcd = node == null ? process.toHandle() : NodeView.child(process);
  }

  /** Returns the WAL segment that etcd is currently writing. */
  public Path wal() throws IOException {
    try (Stream<Path> files = Files.list(data().resolve("member").resolve("wal"))) {
      return files
          .filter(file -> file.toString().endsWith(".wal"))
          .max(Comparator.naturalOrder())
          .orElseThrow(() -> new IOException(name + " has no WAL"));
    }
  }

  Path data() {
    return disk.mount().resolve("data");
  }

  /** Sends a signal, such as STOP or CONT, to the etcd process. */
  public void signal(String signal) throws IOException {
    long pid = pid();
    if (pid > 0) {
      // Use the shell's built-in kill, because a minimal Debian has no kill program.
      Shell.run("sh", "-c", "kill -" + signal + " " + pid);
    }
  }

  /** Kills the etcd process and waits for it to exit. */
  public synchronized void kill() {
    if (process != null && etcd != null) {
      etcd.destroyForcibly();
      process.onExit().join();
    }
  }

  /** Stops the etcd process gracefully, as an administrator would. */
  public synchronized void stop() {
    if (process != null && etcd != null && process.isAlive()) {
      etcd.destroy();
      process.onExit().completeOnTimeout(process, STOP_SECONDS, TimeUnit.SECONDS).join();
      kill();
    }
  }

  public void wipe() throws IOException {
    Cleanup.removeTree(data());
  }

  public Path log() {
    return log;
  }

  /** Returns the last lines of the member's log. */
  public String logTail(int lines) {
    try {
      List<String> all = Files.readAllLines(log);
      return String.join("\n", all.subList(Math.max(0, all.size() - lines), all.size()));
    } catch (IOException unreadable) {
      return unreadable.toString();
    }
  }

  @Override
  public void close() throws IOException {
    // Remove the disk limit first, because a process cannot exit while it is blocked on disk I/O.
    group.limitBytes(disk.device(), 0);
    kill();
    Files.deleteIfExists(log);
  }
}
