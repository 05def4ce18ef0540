package io.etcdprobe.export.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes a JSON object and a line feed. What is not a finite number becomes null. */
record Document(JsonGenerator generator) {

  private static final JsonFactory FACTORY =
      JsonFactory.builder().disable(StreamWriteFeature.AUTO_CLOSE_TARGET).build();

  /** Up to here a long represents every whole double exactly. */
  private static final double WHOLE = 0x1p53;

  /**
   * Writes a document, flushes, and leaves the stream open.
   *
   * @param indented whether it has several lines
   * @param schema the name of its format
   * @param members values as {@link io.etcdprobe.core.common.json.JsonType} makes them
   * @throws IOException if the stream cannot be written
   */
  static void write(OutputStream out, boolean indented, String schema, Map<String, ?> members)
      throws IOException {
    try (JsonGenerator generator = FACTORY.createGenerator(out)) {
      if (indented) {
        DefaultPrettyPrinter printer = new DefaultPrettyPrinter();
        printer.indentObjectsWith(new DefaultIndenter("  ", "\n"));
        generator.setPrettyPrinter(printer);
      }
      generator.writeStartObject();
      generator.writeStringField("schema", schema);
      new Document(generator).members(members);
      generator.writeEndObject();
      generator.writeRaw('\n');
    }
    out.flush();
  }

  private void members(Map<?, ?> members) throws IOException {
    for (Map.Entry<?, ?> member : members.entrySet()) {
      generator.writeFieldName(encodable((String) member.getKey()));
      value(member.getValue());
    }
  }

  private void value(@Nullable Object value) throws IOException {
    switch (value) {
      case Map<?, ?> members -> {
        generator.writeStartObject();
        members(members);
        generator.writeEndObject();
      }
      case List<?> items -> {
        generator.writeStartArray();
        for (Object item : items) {
          value(item);
        }
        generator.writeEndArray();
      }
      case String text -> generator.writeString(encodable(text));
      case Boolean flag -> generator.writeBoolean(flag);
      case Number number -> number(number);
      case null -> generator.writeNull();
      default -> throw new IllegalArgumentException("no JSON: " + value.getClass());
    }
  }

  /** A name may contain half of a surrogate pair. UTF-8 cannot encode it, so it becomes "?". */
  private static String encodable(String value) {
    return new String(value.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
  }

  private void number(Number value) throws IOException {
    if (!Double.isFinite(value.doubleValue())) {
      generator.writeNull();
    } else if (value instanceof Double number
        && (number != Math.rint(number) || Math.abs(number) > WHOLE)) {
      generator.writeNumber(number);
    } else {
      generator.writeNumber(value.longValue());
    }
  }
}
