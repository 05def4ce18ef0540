package io.etcdprobe.watch.engine;

import io.etcdprobe.core.common.stall.Wait;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.DiskSample;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.window.ProbeDelay;
import io.etcdprobe.fsync.host.ConnectionReader;
import io.etcdprobe.fsync.host.noise.PauseWatch;
import io.etcdprobe.fsync.host.wait.WaitSampler;
import io.etcdprobe.fsync.probe.DiskProbeOptions;
import io.etcdprobe.watch.live.loop.LocalSource;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Measures the machine of a member: its volumes, CPUs, peer connections and busiest processes. It
 * can also probe the disk. A {@link ClusterProbe} creates a read-only one by itself, so create one
 * only for the disk probe. Measuring starts with the first evaluation.
 */
public final class LocalHost implements LocalSource, AutoCloseable {

  /**
   * What to measure.
   *
   * @param endpoint the member's client URL, by which its process and volumes are found
   * @param directory a directory on the WAL's volume, or null to find it
   * @param data a directory on the database's volume, or null to find it
   * @param diskProbe the test writes, or null to write nothing
   */
  public record Target(
      URI endpoint,
      @Nullable Path directory,
      @Nullable Path data,
      @Nullable DiskProbeOptions diskProbe) {}

  private final PauseWatch pauses = PauseWatch.start();
  private final ConnectionReader sockets = new ConnectionReader();
  private final WaitSampler waits = new WaitSampler();
  private volatile LocalHostPoller machine;
  private volatile @Nullable DiskProbeReport last;

  /** Creates a host that writes nothing, for the member at an endpoint. */
  public LocalHost(URI endpoint) {
    machine =
        new LocalHostPoller(
            new Target(endpoint, null, null, null), _ -> {}, () -> {}, pauses, waits);
  }

  /**
   * Changes what is measured. The previous disk probe removes its files first.
   *
   * @param samples receives each disk sample, on a probe thread
   * @param stalled runs on the same thread when a sample took at least a heartbeat interval
   */
  public void use(Target target, Consumer<DiskSample> samples, Runnable stalled) {
    machine.close();
    machine = new LocalHostPoller(target, samples, stalled, pauses, waits);
  }

  /** Returns the meter for pauses of this process. */
  public PauseWatch pauses() {
    return pauses;
  }

  @Override
  public List<ProbeDelay> probeDelays() {
    return pauses.delays();
  }

  @Override
  public void sampleThreadsWhile(LongPredicate late) {
    waits.hurryWhile(() -> late.test(machine.probeWaitingNanos()));
  }

  @Override
  public List<Wait> waits() {
    return waits.recent();
  }

  /** Returns the nanoseconds that the member has waited during its stalls, by reason. */
  public Map<WaitReason, Long> waitTotals() {
    return waits.totals();
  }

  @Override
  public ReadResult<HostReading> host() {
    return machine.host();
  }

  @Override
  public ConnectionReader connections() {
    return sockets;
  }

  @Override
  public DiskProbeReport probe() {
    DiskProbeReport now = machine.probe();
    last = now;
    return now;
  }

  /**
   * Returns the most recent result of {@link #probe}, to avoid computing the latency quantiles
   * again.
   */
  public DiskProbeReport lastProbeReport() {
    DiskProbeReport cached = last;
    // Use it only once, because the Watch stops asking while the member is not in its cluster.
    last = null;
    return cached == null ? machine.probe() : cached;
  }

  LocalHostPoller machine() {
    return machine;
  }

  /** Removes the disk probe's files. Waits about two seconds at most, even if the disk hangs. */
  @Override
  public void close() {
    machine.close();
    waits.close();
    sockets.close();
    pauses.close();
  }
}
