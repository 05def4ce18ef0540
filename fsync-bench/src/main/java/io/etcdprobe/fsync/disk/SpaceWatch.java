package io.etcdprobe.fsync.disk;

import io.etcdprobe.fsync.posix.Errno;
import io.etcdprobe.fsync.posix.PosixException;
import io.etcdprobe.fsync.posix.Volume;
import io.etcdprobe.fsync.workspace.ReservedSpace;
import io.etcdprobe.fsync.workspace.Workspace;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Ends a run if other processes fill the volume: the last free space is reserved for etcd ({@link
 * ReservedSpace}). It also ends a run whose files were removed. Runs on a separate thread, as a
 * hanging disk may block it.
 */
final class SpaceWatch implements AutoCloseable {

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  private final Workspace workspace;
  private final Runnable stop;
  private final Thread thread;
  private volatile @Nullable String shortage;
  private volatile @Nullable PosixException removal;

  /**
   * Starts the checks.
   *
   * @param stop ends the run; called once, on another thread
   */
  SpaceWatch(Workspace workspace, Runnable stop) {
    this.workspace = workspace;
    this.stop = stop;
    this.thread = Thread.ofPlatform().daemon().name("disk-space").start(this::watch);
  }

  private void watch() {
    try {
      while (shortage == null) {
        Thread.sleep(CHECK_INTERVAL);
        workspace.requirePresent();
        Volume volume = workspace.volume();
        long kept = ReservedSpace.bytes(volume.sizeBytes());
        if (volume.isKnown() && volume.freeBytes() < kept) {
          shortage =
              "the run ended early because other processes filled the volume ("
                  + (volume.freeBytes() >> 20)
                  + " MiB free). Free some space: etcd-probe leaves "
                  + (kept >> 20)
                  + " MiB for etcd.";
          stop.run();
        }
      }
    } catch (PosixException failed) {
      // Any other error of the volume fails the writes, too.
      if (failed.errno() == Errno.ENOENT) {
        removal = failed;
        stop.run();
      }
    } catch (InterruptedException ended) {
      // The run is over.
    }
  }

  /** The error that showed that the run's files were removed; null if they were not. */
  @Nullable PosixException removal() {
    return removal;
  }

  /** The reason why the run was ended, for the user; null if there was enough space. */
  @Nullable String shortage() {
    return shortage;
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
