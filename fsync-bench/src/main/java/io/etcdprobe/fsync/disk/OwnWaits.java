package io.etcdprobe.fsync.disk;

import io.etcdprobe.core.common.stall.Wait;
import io.etcdprobe.fsync.host.wait.WaitReader;
import io.etcdprobe.fsync.host.wait.WaitSampler;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Samples the threads of this process while a measured write is late. A disk that is never late is
 * measured without any sampling. Thread-safe.
 */
final class OwnWaits implements AutoCloseable {
  /** The samples of about 15 minutes of late writes. Older ones are dropped. */
  private static final int KEPT = 18_000;

  private final Deque<Wait> samples = new ArrayDeque<>();
  private final WaitSampler sampler;

  /**
   * Starts to sample.
   *
   * @param workspace the name of the directory that has the measured files
   * @param late tells whether the current write is late; it must not block
   */
  OwnWaits(String workspace, BooleanSupplier late) {
    String directory = "/" + workspace + "/";
    WaitReader self =
        new WaitReader(Path.of("/proc/self"), file -> (file + "/").contains(directory));
    sampler = WaitSampler.whileLate(self, late, this::add);
  }

  private synchronized void add(Wait sample) {
    if (samples.size() == KEPT) {
      samples.removeFirst();
    }
    samples.add(sample);
  }

  /** Returns the samples, oldest first. */
  synchronized List<Wait> samples() {
    return List.copyOf(samples);
  }

  @Override
  public void close() {
    sampler.close();
  }
}
