package io.etcdprobe.watch.client.parse;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.etcdprobe.watch.client.parse.JsonSource.UnexpectedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * JSON as {@link io.etcdprobe.core.common.json.JsonType} reads it: maps, lists, texts and numbers.
 */
public final class JsonTree {

  private JsonTree() {}

  /**
   * Reads the object that begins here. What follows it does not matter.
   *
   * @throws IOException if it is missing, incomplete or beyond the limits
   */
  public static Map<String, @Nullable Object> read(byte[] bytes, int from, int length)
      throws IOException {
    try (JsonParser json = JsonSource.of(bytes, from, length)) {
      json.nextToken();
      return read(json);
    }
  }

  /** Reads the object whose first token is current. */
  static Map<String, @Nullable Object> read(JsonParser json) throws IOException {
    JsonSource.require(json, JsonToken.START_OBJECT);
    Map<String, @Nullable Object> members = new HashMap<>();
    while (JsonSource.nextField(json)) {
      members.put(json.currentName(), value(json));
    }
    return members;
  }

  /** Reads the value whose first token is current. */
  public static @Nullable Object value(JsonParser json) throws IOException {
    return switch (json.currentToken()) {
      case START_OBJECT -> read(json);
      case START_ARRAY -> {
        List<@Nullable Object> items = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
          items.add(value(json));
        }
        yield items;
      }
      case VALUE_STRING -> json.getText();
      case VALUE_NUMBER_INT -> json.getLongValue();
      case VALUE_NUMBER_FLOAT -> json.getDoubleValue();
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case VALUE_NULL -> null;
      case null, default -> throw new UnexpectedException();
    };
  }
}
