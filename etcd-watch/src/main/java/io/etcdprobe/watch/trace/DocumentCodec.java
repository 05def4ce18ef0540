package io.etcdprobe.watch.trace;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.watch.client.parse.HistoryParser;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Writes a result that has a JSON schema, such as a sidecar's report, in that form and as a whole.
 */
record DocumentCodec(Class<?> type) implements Codec {

  @Override
  public void write(JsonGenerator out, @Nullable Object previous, Object value) throws IOException {
    out.writeRawValue(Json.mapper().writeValueAsString(value));
  }

  @Override
  public Object read(JsonParser in, @Nullable Object previous) throws IOException {
    return type == History.class
        ? HistoryParser.parse(Json.mapper().readTree(in))
        : Json.mapper().readValue(in, type);
  }
}
