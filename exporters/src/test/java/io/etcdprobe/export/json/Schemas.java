package io.etcdprobe.export.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.JsonSchema;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SpecVersion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** Loads the published JSON schemas into a standard validator, as a user would. */
public final class Schemas {

  private static final JsonSchemaFactory FACTORY =
      JsonSchemaFactory.getInstance(SpecVersion.VersionFlag.V202012);

  private static final Map<String, JsonSchema> PARSED = new ConcurrentHashMap<>();

  private Schemas() {}

  public static JsonSchema of(String name) {
    return PARSED.computeIfAbsent(name, _ -> FACTORY.getSchema(text(name)));
  }

  /**
   * Asserts that the schema accepts the document. Also asserts that the schema rejects the document
   * after any key is removed or an unknown key is added.
   */
  static void assertStrict(String name, JsonNode document) {
    JsonSchema schema = of(name);
    List<ObjectNode> objects = new ArrayList<>();
    collect(document, objects);
    assertThat(objects).hasSizeGreaterThan(20);

    for (ObjectNode object : objects) {
      List<String> keys = new ArrayList<>();
      object.fieldNames().forEachRemaining(keys::add);
      for (String key : keys) {
        JsonNode value = object.remove(key);
        assertThat(schema.validate(document)).as("without %s", key).isNotEmpty();
        object.set(key, value);
      }
      object.put("surprise", 1);
      assertThat(schema.validate(document)).as("an unknown property next to %s", keys).isNotEmpty();
      object.remove("surprise");
    }
    assertThat(schema.validate(document)).isEmpty();
  }

  private static void collect(JsonNode node, List<ObjectNode> objects) {
    if (node instanceof ObjectNode object) {
      objects.add(object);
    }
    node.forEach(child -> collect(child, objects));
  }

  static String text(String name) {
    try (InputStream in =
        Objects.requireNonNull(
            DocumentType.class.getResourceAsStream(name + ".schema.json"), name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
