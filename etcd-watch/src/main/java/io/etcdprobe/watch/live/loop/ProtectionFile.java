package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.common.json.StoredJson;
import io.etcdprobe.core.common.json.StoredJson.UnreadableException;
import io.etcdprobe.core.watch.protect.ProtectionState;
import io.etcdprobe.fsync.host.UnreadableFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores the {@link ProtectionState} of one cluster in a file. The file may be on a disk that
 * hangs, so all I/O runs on another thread. Call the methods of this class from a single thread.
 *
 * <p>Callers do not wait for a write, because an outdated file is safe. At worst, it makes the
 * limits on moving the leadership stricter.
 */
final class ProtectionFile implements AutoCloseable {

  /**
   * The minimum time between two non-urgent writes of the state file. While a member has a problem,
   * the state changes every second. Saving each of these changes is not worth the extra writes to
   * an unhealthy disk.
   */
  private static final Duration ROUTINE = Duration.ofSeconds(30);

  private static final Duration CLOSING = Duration.ofMillis(300);

  private static final int MAX_BYTES = 1_000_000;

  private final Path file;
  private final Consumer<String> notices;
  private Thread worker;
  private Instant readDeadline;
  private volatile @Nullable ProtectionState loaded;
  private volatile boolean failing;
  private volatile boolean unreadable;
  private ProtectionState latest = ProtectionState.EMPTY;
  private ProtectionState written = ProtectionState.EMPTY;
  private Instant writtenAt = Instant.MIN;

  /**
   * Starts reading the state file in the background.
   *
   * @param notices receives a one-line message, on any thread, if the file cannot be read or
   *     written
   */
  ProtectionFile(Path directory, String clusterId, Instant now, Consumer<String> notices) {
    this.file = directory.resolve("protect-" + clusterId + ".json");
    this.notices = notices;
    this.readDeadline = now.plusSeconds(5);
    this.worker = start(() -> loaded = read(now));
  }

  private ProtectionState read(Instant now) {
    try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
      return StoredJson.read(in.readNBytes(MAX_BYTES), ProtectionState.class);
    } catch (NoSuchFileException first) {
      return ProtectionState.EMPTY;
    } catch (IOException failed) {
      unreadable = true;
      String problem =
          failed instanceof UnreadableException ? failed.getMessage() : "is unreadable";
      notices.accept(
          "%s %s, so earlier moves are unknown. Protection is suspended for 10m."
              .formatted(file, problem));
      return ProtectionState.EMPTY.suspended(now);
    }
  }

  /**
   * Returns the state that the previous run of etcd-probe saved, or null while the file is still
   * being read.
   */
  @Nullable ProtectionState loaded(Instant now) {
    ProtectionState state = loaded;
    if (state == null && now.isAfter(readDeadline)) {
      readDeadline = Instant.MAX;
      notices.accept("reading " + file + " hangs, so protection has not started yet.");
    }
    return state;
  }

  /**
   * Starts writing the state in the background if it has changed. Changes that are not urgent are
   * written at most every 30s. Does not start a write while an earlier one is still in progress.
   */
  void save(ProtectionState state, Instant now) {
    latest = state;
    boolean urgent =
        state.term() != written.term()
            || !Objects.equals(state.suspendedUntil(), written.suspendedUntil())
            || !state.recovering().keySet().equals(written.recovering().keySet());
    boolean due = (failing || !state.equals(written)) && now.isAfter(writtenAt.plus(ROUTINE));
    if ((urgent || due) && !worker.isAlive()) {
      written = state;
      writtenAt = now;
      worker = start(() -> write(state));
    }
  }

  private void write(ProtectionState state) {
    try {
      Path fresh = Files.createTempFile(file.toAbsolutePath().getParent(), "protect-", ".new");
      try {
        Files.write(
            fresh,
            Json.mapper().writeValueAsBytes(state),
            StandardOpenOption.WRITE,
            LinkOption.NOFOLLOW_LINKS);
        if (unreadable) {
          UnreadableFiles.setAside(file);
          unreadable = false;
        }
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(fresh);
      }
      failing = false;
    } catch (IOException refused) {
      if (!failing) {
        notices.accept("cannot write " + file + ", so the limits may not survive a restart.");
      }
      failing = true;
    }
  }

  private static Thread start(Runnable task) {
    return Thread.ofPlatform().daemon().name("protection-state").start(task);
  }

  /** Writes the latest state and waits briefly for the write to finish. */
  @Override
  public void close() {
    try {
      if (worker.join(CLOSING) && !latest.equals(written)) {
        ProtectionState last = latest;
        start(() -> write(last)).join(CLOSING.toMillis());
      }
    } catch (InterruptedException hurried) {
      Thread.currentThread().interrupt();
    }
  }
}
