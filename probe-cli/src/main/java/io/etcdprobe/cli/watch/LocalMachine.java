package io.etcdprobe.cli.watch;

import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.member.ReadError;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.window.ProbeDelay;
import io.etcdprobe.fsync.host.ConnectionReader;
import io.etcdprobe.fsync.host.EtcdProcess.Directories;
import io.etcdprobe.fsync.host.HostStateReader;
import io.etcdprobe.fsync.host.noise.PauseWatch;
import io.etcdprobe.fsync.host.usage.MemberUsers;
import io.etcdprobe.watch.discovery.LocalVolumes;
import io.etcdprobe.watch.live.loop.LocalSource;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads the local member's volume, the host counters and the busiest processes once per second. It
 * writes nothing, and uses a dedicated thread because a file system can hang.
 */
public final class LocalMachine implements LocalSource, AutoCloseable {

  private static final long INTERVAL_MILLIS = 1000;
  private static final long STALE_NANOS = Duration.ofSeconds(5).toNanos();

  private final MemberUsers users = new MemberUsers();
  private final ConnectionReader sockets = new ConnectionReader();
  private final PauseWatch pauses = PauseWatch.start();
  private final Thread thread;
  private volatile @Nullable ReadResult<HostReading> first;
  private volatile @Nullable ReadResult<HostReading> last;

  /**
   * Starts the reader thread. The thread first looks on this machine for the etcd process behind
   * the endpoint. If it cannot see that process, it reads nothing.
   */
  LocalMachine(URI endpoint) {
    thread = Thread.ofPlatform().daemon().name("host").start(() -> run(endpoint));
  }

  private void run(URI endpoint) {
    LocalVolumes volumes = new LocalVolumes(endpoint, null, null);
    Directories directories = volumes.read() == null ? null : volumes.directories();
    if (directories == null) {
      return;
    }
    HostStateReader host = new HostStateReader(directories.wal());
    try {
      while (true) {
        read(host, volumes);
        TimeUnit.MILLISECONDS.sleep(INTERVAL_MILLIS);
      }
    } catch (InterruptedException closed) {
      // The interrupt means that the watch was closed.
    }
  }

  private void read(HostStateReader host, LocalVolumes volumes) {
    long start = System.nanoTime();
    try {
      HostReading reading = host.read().with(volumes.read());
      ReadResult<HostReading> result = ReadResult.answered(start, System.nanoTime(), reading);
      users.look(reading, result.endNanos());
      if (first == null) {
        first = result;
      }
      last = result;
    } catch (IOException | RuntimeException unreadable) {
      // Keeps the previous host metrics after an error. Once they are too old, the cluster is
      // evaluated without host metrics.
    }
  }

  /** Returns the first host metrics that were read successfully, or null if there are none yet. */
  public @Nullable ReadResult<HostReading> firstHost() {
    return first;
  }

  @Override
  public ReadResult<HostReading> host() {
    ReadResult<HostReading> latest = last;
    long now = System.nanoTime();
    return latest != null && now - latest.endNanos() <= STALE_NANOS
        ? latest
        : ReadResult.failed(
            now, now, new ReadError(ReadError.Kind.OTHER, "etcd's volume cannot be read"));
  }

  @Override
  public Connections connections() {
    return sockets::read;
  }

  @Override
  public DiskProbeReport probe() {
    return DiskProbeReport.off();
  }

  @Override
  public List<ProbeDelay> probeDelays() {
    return pauses.delays();
  }

  /** Adds the processes that caused load on this machine to the findings about the local member. */
  WatchReport complete(WatchReport report, String member) {
    return first == null ? report : users.complete(report, member, System.nanoTime());
  }

  @Override
  public void close() {
    thread.interrupt();
    pauses.close();
    sockets.close();
  }
}
