package io.etcdprobe.cli.watch;

import io.etcdprobe.cli.settings.LocalVolumes;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.fsync.host.EtcdProcess.Directories;
import io.etcdprobe.fsync.host.HostStateReader;
import io.etcdprobe.fsync.host.usage.MemberUsers;
import java.io.IOException;
import java.net.URI;
import java.util.concurrent.TimeUnit;

/**
 * Reads each second which processes use the machine, if the member at the first endpoint runs on it
 * and its data directory can be seen. A thread of its own does this, because a file system may
 * hang.
 */
final class LocalUsers implements AutoCloseable {

  private static final long LOOK_MILLIS = 1000;

  private final MemberUsers users = new MemberUsers();
  private final Thread thread;
  private volatile boolean known;

  /**
   * Begins to read.
   *
   * @param endpoint of the member
   */
  LocalUsers(URI endpoint) {
    thread = Thread.ofPlatform().daemon().name("users").start(() -> run(endpoint));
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
        look(host, volumes);
        TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
      }
    } catch (InterruptedException closed) {
      // Nobody asks any more.
    }
  }

  private void look(HostStateReader host, LocalVolumes volumes) {
    try {
      users.look(host.read().with(volumes.read()), System.nanoTime());
      known = true;
    } catch (IOException | RuntimeException unreadable) {
      // Then findings name nobody, and the watch goes on.
    }
  }

  /**
   * Adds to the findings about this machine its users of that time.
   *
   * @param member the member on this machine
   */
  WatchReport complete(WatchReport report, String member) {
    return known ? users.complete(report, member, System.nanoTime()) : report;
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
