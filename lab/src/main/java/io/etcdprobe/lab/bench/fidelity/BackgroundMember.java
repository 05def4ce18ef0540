package io.etcdprobe.lab.bench.fidelity;

import io.etcdprobe.lab.bench.fidelity.FidelityRound.Load;
import io.etcdprobe.lab.bench.parts.LowPriority;
import io.etcdprobe.lab.bench.parts.PutLoad;
import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Keeps the CPUs busy while the disk probe or fio is measured. These programs then run under the
 * same CPU load as etcd did. To create the load, this class sends puts to an etcd member that has
 * its data in memory. It adjusts the put rate until the CPU utilization is the same as in the etcd
 * run.
 *
 * <p>The load is needed because the benchmark's clients run on this machine. During the etcd run,
 * they use more CPU time than etcd does. Real clients usually run on other machines.
 */
final class BackgroundMember implements AutoCloseable {

  private static final Path MEMORY = Path.of("/dev/shm");

  /** The time between two adjustments of the put rate. */
  private static final double STEP_SECONDS = 0.5;

  /** The largest factor by which one adjustment changes the put rate. */
  private static final double LARGEST_CHANGE = 1.5;

  private final Cleanup cleanup = new Cleanup("bench");
  private final PutLoad puts;
  private final Thread clients;
  private final double busy;
  private volatile boolean ending;

  /**
   * Starts the member and its clients, and returns when the warm-up is over.
   *
   * @param program the etcd executable
   * @param busy the target CPU utilization from 0 to 1, as measured by {@link CpuTime}
   * @throws IOException if there is no in-memory file system or the member does not start
   */
  BackgroundMember(String program, Load load, double busy)
      throws IOException, InterruptedException {
    this.busy = busy;
    if (!Files.isDirectory(MEMORY)) {
      throw new IOException("fidelity needs a file system in memory at " + MEMORY);
    }
    try {
      EtcdMember member =
          cleanup.own(EtcdMember.prepare(EtcdBuild.of(program), cleanup.directoryIn(MEMORY)));
      member.start();
      LowPriority lowPriority = cleanup.own(new LowPriority());
      puts = cleanup.own(new PutLoad(member.url(), load.valueBytes()));
      puts.run(load.rate(), Math.max(1, load.warmupSeconds()));
      lowPriority.renew();
    } catch (IOException | InterruptedException | RuntimeException failed) {
      cleanup.close();
      throw failed;
    }
    clients = Thread.ofPlatform().daemon().name("shadow-clients").start(() -> put(load.rate()));
  }

  private void put(int maxRate) {
    double rate = maxRate;
    try {
      while (!ending) {
        CpuTime since = CpuTime.now();
        puts.run(rate, STEP_SECONDS);
        double change = busy / Math.max(since.untilNow(), 0.01);
        rate *= Math.clamp(change, 1 / LARGEST_CHANGE, LARGEST_CHANGE);
        rate = Math.clamp(rate, 2 / STEP_SECONDS, maxRate);
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    } catch (InterruptedException ended) {
      // The measurement is over, so the thread exits.
    }
  }

  @Override
  public void close() {
    ending = true;
    try {
      clients.join();
    } catch (InterruptedException hurried) {
      Thread.currentThread().interrupt();
    }
    cleanup.close();
  }
}
