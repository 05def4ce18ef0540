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
 * The machine as the watch sees it, even after its {@link LocalHostPoller} was replaced by a new
 * one, and the connections on it.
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

  /** What the watch read last. A new report would cost the computation of its quantiles. */
  DiskProbeReport seen() {
    DiskProbeReport seen = last;
    return seen == null ? probe() : seen;
  }

  LocalHostPoller machine() {
    return machine;
  }

  /** Goes on with another object. The caller has closed the one before. */
  void goOnWith(LocalHostPoller next) {
    machine = next;
  }

  /** Closes what is ours, not the machine. */
  @Override
  public void close() {
    sockets.close();
  }
}
