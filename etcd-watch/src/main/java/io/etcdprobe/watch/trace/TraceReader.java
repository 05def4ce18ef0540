package io.etcdprobe.watch.trace;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.text.Plural;
import io.etcdprobe.core.watch.window.WatchReadings;
import io.etcdprobe.watch.compress.Decompression;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.tukaani.xz.MemoryLimitException;

/**
 * Reads a trace file, which is a recording of a watch. The file may be compressed with gzip, xz or
 * Zstandard.
 */
public final class TraceReader implements AutoCloseable {

  private final String file;
  private final JsonParser in;
  private @Nullable WatchReadings previous;
  private int evaluations;

  /** The number of the line that is being read, or was read last. */
  private int line = 1;

  private TraceReader(String file, JsonParser in) {
    this.file = file;
    this.in = in;
  }

  /**
   * Opens a trace file.
   *
   * @throws IOException with a message for the user if the file is unreadable, is not a trace, or
   *     has a newer format
   */
  public static TraceReader open(Path file) throws IOException {
    return open(file.toString(), () -> Files.newInputStream(file));
  }

  /** Supplies the bytes of a trace, which is a recording of a watch. */
  @FunctionalInterface
  public interface Source {

    /** Returns a new stream, which the reader closes. */
    InputStream open() throws IOException;
  }

  /**
   * Opens a trace from any source of bytes.
   *
   * @param file the name of the trace in error messages
   * @throws IOException in the same cases as {@link #open(Path)}
   */
  public static TraceReader open(String file, Source source) throws IOException {
    return new TraceReader(file, TraceEncoder.JSON.createParser(text(file, source)));
  }

  /** Returns the decompressed lines after the header, or fails as {@link #open(Path)} does. */
  static InputStream text(String file, Source source) throws IOException {
    InputStream raw = InputStream.nullInputStream();
    try {
      raw = source.open();
      InputStream text = Decompression.open(raw, Decompression.XZ_DEFAULT_KIB);
      checkHeader(text);
      return text;
    } catch (IOException failed) {
      raw.close();
      String reason =
          switch (failed) {
            case EOFException _ -> "it is truncated. Copy it again";
            case MemoryLimitException _ ->
                "it needs too much memory to decompress. Run xz -d first";
            default -> TraceWriter.reason(failed);
          };
      throw new IOException("cannot replay " + file + ": " + reason, failed);
    }
  }

  /** Returns whether a regular file is a trace in a newer format. */
  public static boolean isNewer(Path file) {
    try (InputStream _ = text(file.toString(), () -> Files.newInputStream(file))) {
      return false;
    } catch (IOException unreadable) {
      return unreadable.getCause() instanceof NewerException;
    }
  }

  private static final class NewerException extends IOException {
    private static final long serialVersionUID = 1;

    NewerException() {
      super("a newer etcd-probe recorded it. Replay it with that version");
    }
  }

  private static void checkHeader(InputStream in) throws IOException {
    String expected = TraceEncoder.HEADER;
    String header = new String(in.readNBytes(expected.length()), StandardCharsets.UTF_8);
    if (!header.startsWith(TraceEncoder.MAGIC)) {
      throw new IOException("it is not a trace. Record one with --trace FILE");
    }
    if (!header.replace('\r', '\n').equals(expected)) {
      throw expected.startsWith(header) ? new EOFException() : new NewerException();
    }
  }

  /**
   * Returns the measurements for the next evaluation of the cluster, or null at the end of the
   * trace.
   *
   * @throws IOException with a message for the user if the rest of the trace cannot be read
   */
  public @Nullable WatchReadings next() throws IOException {
    try {
      if (atEnd()) {
        if (previous == null) {
          throw new EOFException();
        }
        return null;
      }
      previous = (WatchReadings) TraceEncoder.READINGS.read(in, previous);
      evaluations++;
      return previous;
    } catch (RecordCodec.UnknownNameException unknown) {
      throw new IOException(
          ("cannot replay %s: line %d has the unknown name '%s'. Either it is damaged, or a newer"
                  + " etcd-probe recorded it and you need that version")
              .formatted(file, line, OneLine.brief(String.valueOf(unknown.getMessage()))),
          unknown);
    } catch (IOException | RuntimeException damaged) {
      // A RuntimeException here means that an index is out of range or a record rejected a value.
      throw unusable("is truncated or damaged", evaluations, damaged);
    }
  }

  private boolean atEnd() throws IOException {
    try {
      // The recording of a command has other inputs between its evaluations.
      for (line++; in.nextToken() == JsonToken.START_ARRAY; line++) {
        in.skipChildren();
      }
      return !in.hasCurrentToken();
    } catch (EOFException unfinished) {
      // A sidecar that still runs, or was killed, has written whole lines but no gzip trailer.
      return true;
    }
  }

  /**
   * Returns the exception for a line with impossible values. Call this method when the most recent
   * line was parsed, but the diagnosis rules rejected its values.
   */
  IOException impossibleValue(RuntimeException cause) {
    return unusable("has an impossible value", evaluations - 1, cause);
  }

  private IOException unusable(String problem, int usable, Exception cause) {
    return new IOException(
        usable == 0
            ? "cannot replay %s: it %s in line %d, its first evaluation"
                .formatted(file, problem, line)
            : "%s %s in line %d. Only the %s before it can be replayed"
                .formatted(file, problem, line, Plural.of(usable, "evaluation")),
        cause);
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
