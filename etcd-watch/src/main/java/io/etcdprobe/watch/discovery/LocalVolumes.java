package io.etcdprobe.watch.discovery;

import io.etcdprobe.core.watch.sidecar.MemberVolumes;
import io.etcdprobe.fsync.host.EtcdProcess;
import io.etcdprobe.fsync.host.EtcdProcess.Directories;
import io.etcdprobe.fsync.host.MemberVolumeReader;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds and reads the volumes of the local member at an endpoint. Follows the member across
 * restarts and keeps reading its volumes while it is down. Use it from a single thread, which may
 * block if a file system hangs.
 */
public final class LocalVolumes {

  private static final long FIRST_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * The maximum delay between two searches for the member's process. The delay grows after each
   * search, because a search reads all processes. Inside a container, the search may never succeed.
   */
  private static final long LONGEST_PAUSE_NANOS = Duration.ofMinutes(1).toNanos();

  private final URI endpoint;
  private final @Nullable Path probed;
  private @Nullable EtcdProcess process;
  private Consumer<EtcdProcess> whenFound = _ -> {};

  /** The fallback directories. They are used when the member's process is not visible. */
  private @Nullable Directories lasting;

  private @Nullable Directories directories;
  private @Nullable MemberVolumeReader reader;
  private long searchAt = System.nanoTime();
  private long pauseNanos = FIRST_PAUSE_NANOS;

  /**
   * Creates a reader for the volumes of the member at an endpoint. If the member's process is not
   * visible, the reader uses the two given directories.
   *
   * @param probed the directory that the disk probe writes to, or null if there is none. It is
   *     assumed to be on the WAL volume
   * @param data a directory on the same volume as the database, or null
   */
  public LocalVolumes(URI endpoint, @Nullable Path probed, @Nullable Path data) {
    this.endpoint = endpoint;
    this.probed = probed;
    if (data != null && probed != null) {
      lasting = new Directories(data, probed, false);
      use(lasting);
    }
  }

  /** Sets a listener for each search that finds the member's process, even without its files. */
  public void whenFound(Consumer<EtcdProcess> listener) {
    whenFound = listener;
  }

  /** Returns the volumes, or null if they are unknown or cannot be read. */
  public @Nullable MemberVolumes read() {
    if (process != null && !process.isRunning()) {
      process = null;
      use(lasting);
      pauseNanos = FIRST_PAUSE_NANOS;
    }
    if (process == null && System.nanoTime() - searchAt >= 0) {
      searchAt = System.nanoTime() + pauseNanos;
      pauseNanos = Math.min(2 * pauseNanos, LONGEST_PAUSE_NANOS);
      search();
    }
    try {
      return reader == null ? null : reader.read();
    } catch (IOException gone) {
      process = null;
      use(lasting);
      return null;
    }
  }

  /**
   * Returns the member's directories, or null if they are unknown. If possible, it returns paths
   * that stay valid after the etcd process exits.
   */
  public @Nullable Directories directories() {
    return lasting == null ? directories : lasting;
  }

  private void search() {
    EtcdProcess serving = LocalMembers.serving(endpoint);
    if (serving != null) {
      whenFound.accept(serving);
    }
    Directories found = serving == null ? null : serving.directories();
    if (serving != null && found != null) {
      Directories shared = serving.sharedDirectories();
      lasting = shared == null ? lasting : shared;
      process = serving;
      use(found);
    }
  }

  private void use(@Nullable Directories found) {
    directories = found;
    reader = found == null ? null : new MemberVolumeReader(found, probed);
  }
}
