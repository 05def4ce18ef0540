package io.etcdprobe.cli.sidecar;

import io.etcdprobe.core.watch.heatmap.Heatmap;
import io.etcdprobe.core.watch.heatmap.HeatmapRecorder;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.json.ResultException;
import io.etcdprobe.export.json.ResultObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The heat map in {@code FILE.heatmap} beside the record, for the next start. It is written every
 * five minutes and at the end, by a thread of its own: a disk that hangs delays nobody. What cannot
 * be written or read is missing later; the record itself complains of such a disk. Use it from one
 * thread.
 */
final class HeatmapFile implements AutoCloseable {

  private static final long INTERVAL_NANOS = HeatmapRecorder.FINE.toNanos();

  /** A full day has some 40 KB. */
  private static final int LARGEST_BYTES = 300_000;

  private static final long CLOSING_MILLIS = 300;

  private final @Nullable Path file;
  private @Nullable Thread worker;
  private @Nullable Supplier<Heatmap> latest;
  private long writtenNanos = System.nanoTime();

  /** Whether the recorder already has what the file has. */
  private volatile boolean known;

  /**
   * @param record the file of the record; null if there is none
   */
  HeatmapFile(@Nullable Path record) {
    file = record == null ? null : record.resolveSibling(record.getFileName() + ".heatmap");
  }

  /**
   * Adds what the file has to a recorder, if it was neither read nor written before.
   *
   * @param cluster the name that the file must have if it is about the members of a cluster, not
   *     about a directory
   */
  void restore(HeatmapRecorder recorder, String cluster) {
    if (file != null && !known) {
      start(() -> read(file, recorder, cluster));
    }
  }

  private void read(Path file, HeatmapRecorder recorder, String cluster) {
    if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
      byte[] document = in.readNBytes(LARGEST_BYTES);
      known = true;
      if (document.length > 0) {
        Heatmap earlier = DocumentType.HEATMAP.read(ResultObject.parse(document));
        if (earlier.directory() != null || earlier.name().equals(cluster)) {
          recorder.restore(earlier, Instant.now());
        }
      }
    } catch (IOException | ResultException unusable) {
      // Then the heat map begins now.
    }
  }

  /**
   * Writes the heat map if it is time.
   *
   * @param heatmap makes it
   */
  void keep(Supplier<Heatmap> heatmap) {
    latest = heatmap;
    if (System.nanoTime() - writtenNanos >= INTERVAL_NANOS) {
      write(heatmap);
    }
  }

  private void write(Supplier<Heatmap> heatmap) {
    writtenNanos = System.nanoTime();
    if (file != null) {
      start(() -> write(file, heatmap.get()));
    }
  }

  private void write(Path file, Heatmap heatmap) {
    Path fresh = file.resolveSibling(file.getFileName() + ".new");
    try {
      Files.deleteIfExists(fresh);
      try (OutputStream out =
          Channels.newOutputStream(
              Files.newByteChannel(
                  fresh,
                  Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                  PosixFilePermissions.asFileAttribute(
                      PosixFilePermissions.fromString("rw-r-----"))))) {
        DocumentType.HEATMAP.write(heatmap, out);
      }
      Files.move(fresh, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
      known = true;
    } catch (IOException refused) {
      // It is tried again in five minutes.
    }
  }

  /** Starts a task unless the one before still waits for the disk. */
  private void start(Runnable task) {
    if (worker == null || !worker.isAlive()) {
      worker = Thread.ofPlatform().daemon().name("heatmap").start(task);
    }
  }

  /** Writes the last state, and waits for it a moment. */
  @Override
  public void close() {
    try {
      if (worker != null) {
        worker.join(CLOSING_MILLIS);
      }
      if (latest != null) {
        write(latest);
      }
      if (worker != null) {
        worker.join(CLOSING_MILLIS);
      }
    } catch (InterruptedException hurried) {
      Thread.currentThread().interrupt();
    }
  }
}
