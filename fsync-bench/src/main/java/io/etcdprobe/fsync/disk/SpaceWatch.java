package io.etcdprobe.fsync.disk;

import io.etcdprobe.core.common.storage.TargetWarning;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.fsync.posix.Errno;
import io.etcdprobe.fsync.posix.PosixException;
import io.etcdprobe.fsync.posix.Volume;
import io.etcdprobe.fsync.workspace.ReservedSpace;
import io.etcdprobe.fsync.workspace.Workspace;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Stops a run if other processes fill the volume, so that some space stays free for etcd ({@link
 * ReservedSpace}). Also stops a run if its files are removed. The checks run on a separate thread,
 * because a hanging disk may block them.
 */
final class SpaceWatch implements AutoCloseable {

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  private final Workspace workspace;
  private final Runnable stop;
  private final Thread thread;
  private volatile @Nullable TargetWarning shortage;
  private volatile @Nullable PosixException removal;

  /**
   * Starts the periodic checks.
   *
   * @param stop stops the run. It is called once, on another thread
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
              new TargetWarning(
                  TargetWarning.SPACE_TAKEN,
                  "the run ended early because other processes filled the volume ("
                      + (volume.freeBytes() >> 20)
                      + " MiB free)",
                  true,
                  Step.of("Free some space: etcd-probe leaves " + (kept >> 20) + " MiB for etcd."));
          stop.run();
        }
      }
    } catch (PosixException failed) {
      // Other volume errors need no handling here because they also make the writes fail.
      if (failed.errno() == Errno.ENOENT) {
        removal = failed;
        stop.run();
      }
    } catch (InterruptedException ended) {
      // The run is over.
    }
  }

  /**
   * Returns the error that showed that the run's files are gone. Returns null if the files were not
   * removed.
   */
  @Nullable PosixException removal() {
    return removal;
  }

  /** Returns a message for the user if the run was stopped for lack of space, or null otherwise. */
  @Nullable TargetWarning shortage() {
    return shortage;
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
