package io.etcdprobe.watch.trace;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.etcdprobe.core.watch.window.WatchReadings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Turns readings into the lines of one trace file. */
final class TraceEncoder {

  /** The first line of a trace, without its version. */
  static final String MAGIC = "etcd-probe trace ";

  /** Increase it when the same text would mean something else. New fields do not need that. */
  static final int VERSION = 1;

  static final JsonFactory JSON = new JsonFactory();
  static final Codec READINGS = new RecordCodec(WatchReadings.class);

  private @Nullable WatchReadings previous;

  /** Returns the next line with its line feed, in UTF-8. The first call also returns the header. */
  byte[] encode(WatchReadings readings) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    if (previous == null) {
      line.write((MAGIC + VERSION + "\n").getBytes(StandardCharsets.UTF_8));
    }
    try (JsonGenerator out = JSON.createGenerator(line)) {
      READINGS.write(out, previous, readings);
    }
    line.write('\n');
    previous = readings;
    return line.toByteArray();
  }
}
