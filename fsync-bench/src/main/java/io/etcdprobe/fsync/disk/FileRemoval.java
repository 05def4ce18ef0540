package io.etcdprobe.fsync.disk;

import io.etcdprobe.fsync.workspace.Workspace;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Removes a run's files once, on a thread of its own, as a hanging disk blocks that. */
final class FileRemoval {

  /** How long to wait for it. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final Path workspace;
  private final FutureTask<@Nullable String> task;
  private final Thread thread;
  private volatile boolean hangs;

  /**
   * @param directory the measured one
   */
  FileRemoval(Workspace workspace, Path directory) {
    this.workspace = directory.resolve(workspace.name());
    this.task = new FutureTask<>(workspace::removeFiles);
    this.thread = Thread.ofPlatform().daemon().name("disk-remove").unstarted(task);
  }

  /**
   * Removes the files at the first call, and waits for that for five seconds.
   *
   * @return a line for the user about what could not be removed, or null if nothing is left
   */
  @Nullable String run() {
    synchronized (task) {
      if (thread.getState() == Thread.State.NEW) {
        thread.start();
      }
    }
    boolean interrupted = Thread.interrupted();
    try {
      return task.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException late) {
      hangs = true;
      return left();
    } catch (InterruptedException again) {
      interrupted = true;
      return left();
    } catch (ExecutionException defect) {
      throw new IllegalStateException(defect.getCause());
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Removes the files if that was not tried before, and returns whether the removal has ended. */
  boolean ends() {
    if (!task.isDone() && !hangs) {
      run();
    }
    return task.isDone();
  }

  private String left() {
    return workspace
        + " is left behind, because removing it timed out after "
        + TIMEOUT.toSeconds()
        + "s. The next run removes it.";
  }
}
