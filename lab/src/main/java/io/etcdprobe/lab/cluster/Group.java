package io.etcdprobe.lab.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The blkio, cpu and memory cgroups of one member, or of the lab's helper processes. */
public final class Group implements AutoCloseable {

  private static final int PERIOD_MICROS = 100_000;

  private final Path blkio;
  private final Path cpu;
  private final Path memory;

  /**
   * Creates the cgroups.
   *
   * @param run the name of the lab run (see {@link Scratch#name})
   */
  public Group(String run, String name) throws IOException {
    blkio = make(Cgroups.Controller.BLKIO, run, name);
    cpu = make(Cgroups.Controller.CPU, run, name);
    memory = make(Cgroups.Controller.MEMORY, run, name);
  }

  private static Path make(Cgroups.Controller controller, String run, String name)
      throws IOException {
    Path root =
        Cgroups.mount(controller)
            .orElseThrow(() -> new IOException("no control groups of " + controller));
    return Files.createDirectories(root.resolve(run).resolve(name));
  }

  /**
   * Starts a command in these cgroups. The new process joins the cgroups first, and only then runs
   * the command.
   */
  public Process start(List<String> command, ProcessBuilder process) throws IOException {
    List<String> joined =
        new ArrayList<>(
            List.of(
                "sh",
                "-c",
                "for group in \"$1\" \"$2\" \"$3\"; do echo $$ >\"$group/cgroup.procs\" || exit"
                    + " 125; done; shift 3; exec \"$@\" </dev/null",
                "sh",
                blkio.toString(),
                cpu.toString(),
                memory.toString()));
    joined.addAll(command);
    return process.command(joined).start();
  }

  /** Makes a running process share the disk limits, but not the limits of CPU and memory. */
  public void shareDisk(long pid) throws IOException {
    Files.writeString(blkio.resolve("cgroup.procs"), Long.toString(pid));
  }

  /** Moves a running process into these cgroups. */
  public void admit(long pid) throws IOException {
    Files.writeString(blkio.resolve("cgroup.procs"), Long.toString(pid));
    Files.writeString(cpu.resolve("cgroup.procs"), Long.toString(pid));
    Files.writeString(memory.resolve("cgroup.procs"), Long.toString(pid));
  }

  /**
   * Limits the rate at which the processes in these cgroups may write to a device.
   *
   * @param device the device number, as MAJOR:MINOR
   * @param iops the writes per second, or 0 for no limit
   */
  public void limitWrites(String device, int iops) throws IOException {
    Files.writeString(blkio.resolve("blkio.throttle.write_iops_device"), device + " " + iops);
  }

  /** Limits reads from a device in the same way that {@link #limitWrites} limits writes. */
  public void limitReads(String device, int iops) throws IOException {
    Files.writeString(blkio.resolve("blkio.throttle.read_iops_device"), device + " " + iops);
  }

  /**
   * Limits the write bandwidth to a device for the processes in these cgroups.
   *
   * @param device the device number, as MAJOR:MINOR
   * @param bytes the bytes per second, or 0 for no limit
   */
  public void limitBytes(String device, long bytes) throws IOException {
    Files.writeString(blkio.resolve("blkio.throttle.write_bps_device"), device + " " + bytes);
  }

  /** Limits the processes in these cgroups to a percentage of one CPU. */
  public void limitCpu(int percent) throws IOException {
    Files.writeString(cpu.resolve("cpu.cfs_period_us"), Integer.toString(PERIOD_MICROS));
    Files.writeString(
        cpu.resolve("cpu.cfs_quota_us"), Integer.toString(PERIOD_MICROS * percent / 100));
  }

  /** Gives all groups of the run together the CPU weight of several processes, instead of one. */
  public void weighRun(int processes) throws IOException {
    Files.writeString(cpu.resolveSibling("cpu.shares"), Integer.toString(1024 * processes));
  }

  public void freeCpu() throws IOException {
    Files.writeString(cpu.resolve("cpu.cfs_quota_us"), "-1");
  }

  /**
   * Limits the memory of the processes in these cgroups, including their page cache. A value of -1
   * removes the limit.
   */
  public void limitMemory(long bytes) throws IOException {
    Files.writeString(memory.resolve("memory.limit_in_bytes"), Long.toString(bytes));
  }

  @Override
  public void close() throws IOException {
    Cgroups.remove(blkio);
    Cgroups.remove(cpu);
    Cgroups.remove(memory);
  }
}
