package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.common.stall.Wait;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.window.ProbeDelay;
import io.etcdprobe.fsync.host.ConnectionReader;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * Measures the machine that the local member runs on. The local member is the member at the first
 * configured endpoint.
 */
public interface LocalSource {

  /** Returns the source of the statistics of TCP connections and network interfaces. */
  ConnectionReader connections();

  /** Measures the machine once. This is usually fast, but may block if a file system hangs. */
  ReadResult<HostReading> host();

  /**
   * Returns the results of the background disk test, which writes and syncs at a low rate. Never
   * blocks.
   */
  DiskProbeReport probe();

  /** Returns the recent periods in which this process was paused, oldest first. Never blocks. */
  List<ProbeDelay> probeDelays();

  /**
   * Sets when the member's threads are sampled often.
   *
   * @param late gets the nanoseconds that the disk test's current write has taken. It runs on
   *     another thread and must not block
   */
  void sampleThreadsWhile(LongPredicate late);

  /** Returns the latest samples of the member's threads, oldest first. Never blocks. */
  List<Wait> waits();
}
