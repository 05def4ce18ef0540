package io.etcdprobe.cli.sidecar;

import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.window.ProbeDelay;
import io.etcdprobe.fsync.host.ConnectionReader;
import io.etcdprobe.fsync.host.noise.PauseWatch;
import io.etcdprobe.watch.live.loop.LocalSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the cluster monitor ({@code Watch}) with measurements of this machine and its network
 * connections. This object stays valid when a reload replaces the {@link LocalHostPoller}.
 */
final class LocalHost implements LocalSource, AutoCloseable {

  private final PauseWatch pauses;
  private final ConnectionReader sockets = new ConnectionReader();
  private volatile LocalHostPoller machine;
  private volatile @Nullable DiskProbeReport last;

  LocalHost(LocalHostPoller machine, PauseWatch pauses) {
    this.machine = machine;
    this.pauses = pauses;
  }

  @Override
  public List<ProbeDelay> probeDelays() {
    return pauses.delays();
  }

  @Override
  public ReadResult<HostReading> host() {
    return machine.host();
  }

  @Override
  public Connections connections() {
    return sockets::read;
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
  DiskProbeReport lastProbeReport() {
    DiskProbeReport cached = last;
    // Use it only once, because the Watch stops asking while the member is not in its cluster.
    last = null;
    return cached == null ? machine.probe() : cached;
  }

  LocalHostPoller machine() {
    return machine;
  }

  /**
   * Replaces the poller that reads this machine's statistics. The caller must have closed the
   * previous poller.
   */
  void switchTo(LocalHostPoller next) {
    machine = next;
  }

  /**
   * Closes the reader of connection statistics. The caller must close the {@link LocalHostPoller}.
   */
  @Override
  public void close() {
    sockets.close();
  }
}
