package io.etcdprobe.watch.trace;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Writes a map as an object that contains only the changed entries. A removed entry is written as
 * null.
 */
record MapCodec(Codec element) implements Codec {

  @Override
  public Object missing() {
    return Map.of();
  }

  @Override
  public void write(JsonGenerator out, @Nullable Object previous, Object value) throws IOException {
    Map<String, ?> before = map(previous);
    Map<String, ?> now = map(value);
    Set<String> keys = new TreeSet<>(before.keySet());
    keys.addAll(now.keySet());
    out.writeStartObject();
    for (String key : keys) {
      if (!Objects.equals(before.get(key), now.get(key))) {
        out.writeFieldName(key);
        element.writeOrNull(out, before.get(key), now.get(key));
      }
    }
    out.writeEndObject();
  }

  @Override
  public Object read(JsonParser in, @Nullable Object previous) throws IOException {
    Codec.expect(in, JsonToken.START_OBJECT);
    Map<String, Object> map = new TreeMap<>(map(previous));
    for (String key = in.nextFieldName(); key != null; key = in.nextFieldName()) {
      in.nextToken();
      Object value = element.readOrNull(in, map.remove(key));
      if (value != null) {
        map.put(key, value);
      }
    }
    // The order of Map.copyOf differs between JVM runs, and would decide ties between sidecars.
    return Collections.unmodifiableMap(map);
  }

  @SuppressWarnings("unchecked") // Codec.of accepts only strings as keys.
  private static Map<String, ?> map(@Nullable Object value) {
    return value == null ? Map.of() : (Map<String, ?>) value;
  }
}
