package io.etcdprobe.watch.trace;

import io.etcdprobe.core.watch.window.WatchReadings;
import io.etcdprobe.fsync.host.ForeignFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Records the measurements of a running watch in a trace file, so that they can be replayed later.
 * A dedicated thread does the writing, so a hanging disk never delays the watch. After a write
 * error, tracing stops and the watch continues.
 *
 * <p>The file is renamed to FILE.1 when it reaches the size limit. A trace from an earlier run is
 * renamed in the same way. Each file can be replayed on its own. A file that is not a trace, or has
 * a newer format, is never replaced.
 */
public final class TraceWriter implements AutoCloseable {

  /** The file size at which the trace is rotated. */
  private static final long FILE_BYTES = 32_000_000;

  /**
   * The maximum number of snapshots ({@link WatchReadings}) that wait to be written. Further
   * snapshots are dropped. Little is lost, because each snapshot holds all measurements of the last
   * minute.
   */
  private static final int QUEUED = 120;

  private static final Duration FLUSH = Duration.ofMillis(500);

  private final Path file;
  private final long fileBytes;
  private final Consumer<String> notices;
  private final ThreadPoolExecutor thread =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(QUEUED),
          Thread.ofPlatform().daemon().name("trace").factory(),
          new ThreadPoolExecutor.DiscardPolicy()) {
        @Override
        protected void terminated() {
          closeFile();
        }
      };
  private FileChannel channel;
  private TraceEncoder encoder = new TraceEncoder();

  TraceWriter(Path file, long fileBytes, Consumer<String> notices) throws IOException {
    this.file = file;
    this.fileBytes = fileBytes;
    this.notices = notices;
    this.channel = create(file);
  }

  /**
   * Starts writing a trace.
   *
   * @param notices receives one message if tracing stops because of an error
   * @throws IOException with a message for the user if the file cannot be created
   */
  public static TraceWriter open(Path file, Consumer<String> notices) throws IOException {
    return new TraceWriter(file, FILE_BYTES, notices);
  }

  /** Creates the file of a new trace, or fails with a message for the user. */
  static FileChannel create(Path file) throws IOException {
    try {
      return begin(file);
    } catch (IOException failed) {
      throw new IOException("cannot write " + file + ": " + reason(failed), failed);
    }
  }

  /** Queues one snapshot of the watch's measurements for writing. This method never blocks. */
  public void add(WatchReadings readings) {
    thread.execute(() -> write(readings));
  }

  private void write(WatchReadings readings) {
    if (!channel.isOpen()) {
      return;
    }
    try {
      if (channel.position() >= fileBytes) {
        channel.close();
        channel = begin(file);
        encoder = new TraceEncoder();
      }
      append(readings);
    } catch (IOException failed) {
      closeFile();
      notices.accept("stopped writing " + file + ": " + reason(failed) + ". The watch continues.");
    }
  }

  /**
   * Appends a line. If the write fails, the partial line is removed so that the trace can still be
   * replayed.
   */
  private void append(WatchReadings readings) throws IOException {
    long complete = channel.position();
    try {
      encoder.encode(readings, Channels.newOutputStream(channel));
    } catch (IOException failed) {
      channel.truncate(complete);
      throw failed;
    }
  }

  private static FileChannel begin(Path file) throws IOException {
    ForeignFiles.requireOwnFile(file);
    if (holdsTrace(file)) {
      try (FileChannel previous =
          FileChannel.open(file, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
        locked(previous);
      }
      Path older = file.resolveSibling(file.getFileName() + ".1");
      if (holdsTrace(older)) {
        Files.delete(older);
      }
      Files.move(file, older);
    }
    FileChannel channel =
        FileChannel.open(
            file,
            Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-r-----")));
    try {
      return locked(channel);
    } catch (IOException inUse) {
      channel.close();
      throw inUse;
    }
  }

  /** Locks a file until the channel is closed, so that no other etcd-probe process replaces it. */
  private static FileChannel locked(FileChannel channel) throws IOException {
    if (channel.tryLock() == null) {
      throw new IOException("another etcd-probe is writing it. Choose another name");
    }
    return channel;
  }

  /**
   * Returns true if the file is a trace, and false if it is missing or empty.
   *
   * @throws IOException if it is any other file
   */
  private static boolean holdsTrace(Path file) throws IOException {
    if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      return false;
    }
    if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      if (TraceReader.isNewer(file)) {
        throw new IOException(
            file.getFileName() + " is a trace from a newer etcd-probe. Choose another name");
      }
      try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
        String start =
            new String(in.readNBytes(TraceEncoder.MAGIC.length()), StandardCharsets.UTF_8);
        if (start.isEmpty() || start.equals(TraceEncoder.MAGIC)) {
          return !start.isEmpty();
        }
      }
    }
    throw new IOException(file.getFileName() + " exists and is not a trace. Choose another name");
  }

  /** Returns the cause of an I/O error without the file name. */
  public static String reason(IOException failed) {
    return switch (failed) {
      case NoSuchFileException _ -> "no such file or directory";
      case AccessDeniedException _ -> "permission denied";
      case FileSystemException other when other.getReason() != null -> other.getReason();
      default -> String.valueOf(failed.getMessage());
    };
  }

  private void closeFile() {
    try {
      channel.close();
    } catch (IOException ignored) {
      // Nothing is buffered, so no data is lost.
    }
  }

  /** Stops the writer and waits up to 500ms for the queued data to be written. */
  @Override
  public void close() {
    thread.shutdown();
    try {
      thread.awaitTermination(FLUSH.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
