package io.etcdprobe.lab.bench.forecast;

import io.etcdprobe.lab.cluster.Group;
import io.etcdprobe.lab.cluster.LoopDisk;
import java.io.IOException;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** A disk whose writes stall, but only for the processes of one cgroup. */
final class StallingDisk implements AutoCloseable {

  private final Group group;
  private final LoopDisk disk;
  private final Thread thread;
  private volatile @Nullable IOException failure;

  StallingDisk(Group group, LoopDisk disk, StallPattern stalls, long seed) {
    this.group = group;
    this.disk = disk;
    thread =
        Thread.ofPlatform()
            .daemon()
            .name("stalls-" + disk.device())
            .start(() -> run(stalls, new SplittableRandom(seed)));
  }

  private void run(StallPattern stalls, SplittableRandom random) {
    try {
      StallPattern.run(stalls, this, random);
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    } catch (IOException failed) {
      failure = failed;
    }
  }

  /**
   * Checks that the stalls were injected.
   *
   * @throws IOException if injecting a stall failed
   */
  void requireStalls() throws IOException {
    if (failure != null) {
      throw new IOException("a disk was healthy: " + failure.getMessage(), failure);
    }
  }

  void limitWrites(int perSecond) throws IOException {
    group.limitWrites(disk.device(), perSecond);
  }

  @Override
  public void close() throws IOException {
    thread.interrupt();
    try {
      thread.join();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    limitWrites(0);
  }
}
