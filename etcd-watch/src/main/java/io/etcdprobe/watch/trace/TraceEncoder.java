package io.etcdprobe.watch.trace;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.etcdprobe.core.watch.window.WatchReadings;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the measurements of a watch for a trace file. The measurements for one evaluation of the
 * cluster become one line. The watch can later be replayed from this file.
 */
public final class TraceEncoder {

  /** The start of a trace's first line. The format version follows it. */
  static final String MAGIC = "etcd-probe trace ";

  /**
   * The format version. Increase it when existing trace text would change its meaning, but not when
   * you only add fields.
   */
  static final int VERSION = 1;

  static final String HEADER = MAGIC + VERSION + "\n";

  static final JsonFactory JSON = new JsonFactory();
  static final Codec READINGS = new RecordCodec(WatchReadings.class);

  private @Nullable WatchReadings previous;

  /**
   * Writes the next line in UTF-8, including the line feed, and flushes it. The first call puts the
   * header before the line. That line has minutes of readings, so it is never held in memory.
   */
  public void encode(WatchReadings readings, OutputStream file) throws IOException {
    try (JsonGenerator out =
        JSON.createGenerator(file)
            .disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET)
            .disable(JsonGenerator.Feature.AUTO_CLOSE_JSON_CONTENT)) {
      out.writeRaw(previous == null ? HEADER : "");
      READINGS.write(out, previous, readings);
      out.writeRaw('\n');
    }
    previous = readings;
  }
}
