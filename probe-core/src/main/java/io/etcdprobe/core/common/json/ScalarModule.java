package io.etcdprobe.core.common.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/**
 * Maps instants to ISO 8601 strings and durations to nanoseconds. Writes a double such as 2.0 as 2.
 * Writes null for NaN, infinity and an empty {@link Optional}.
 */
final class ScalarModule extends SimpleModule {

  /** A double holds every integer up to this one exactly. */
  private static final double MAX_EXACT_INTEGER = 0x1p53;

  /** The key of the reader's attribute that shifts times. */
  static final String OFFSET = "offset";

  ScalarModule() {
    addSerializer(Instant.class, writing((value, out) -> out.writeString(value.toString())));
    addDeserializer(Instant.class, new InstantDeserializer());
    addSerializer(Duration.class, writing((value, out) -> out.writeNumber(value.toNanos())));
    addDeserializer(Duration.class, reading(Long.class, Duration::ofNanos));
    addSerializer(Double.class, writing(ScalarModule::writeDouble));
    addSerializer(double.class, writing(ScalarModule::writeDouble));
    // By default, Jackson also reads the strings "NaN" and "Infinity" as doubles.
    addDeserializer(Double.class, reading(Number.class, Number::doubleValue));
    addDeserializer(double.class, reading(Number.class, Number::doubleValue));
    addSerializer(String.class, writing((value, out) -> out.writeString(wellFormed(value))));
    addKeySerializer(String.class, writing((key, out) -> out.writeFieldName(wellFormed(key))));
    addSerializer(Optional.class, writing(ScalarModule::writeOptional));
  }

  private static void writeDouble(Double value, JsonGenerator out) throws IOException {
    if (!Double.isFinite(value)) {
      out.writeNull();
    } else if (value == Math.rint(value) && Math.abs(value) <= MAX_EXACT_INTEGER) {
      out.writeNumber(value.longValue());
    } else {
      out.writeNumber(value);
    }
  }

  private static void writeOptional(Optional<?> value, JsonGenerator out) throws IOException {
    out.writePOJO(value.isPresent() ? value.get() : null);
  }

  /**
   * Replaces each UTF-16 surrogate that lacks its other half with "?", because strict JSON parsers
   * reject such characters.
   */
  private static String wellFormed(String text) {
    return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
  }

  /** Adds the offset of {@link Json#shifting}, if the reader has one. */
  private static final class InstantDeserializer extends JsonDeserializer<Instant> {
    @Override
    public Instant deserialize(JsonParser in, DeserializationContext context) throws IOException {
      Instant time = Instant.parse(context.readValue(in, String.class));
      return context.getAttribute(OFFSET) instanceof Duration offset ? time.plus(offset) : time;
    }
  }

  interface ValueWriter<T> {
    void write(T value, JsonGenerator out) throws IOException;
  }

  static <T> JsonSerializer<T> writing(ValueWriter<T> writer) {
    return new JsonSerializer<>() {
      @Override
      public void serialize(T value, JsonGenerator out, SerializerProvider provider)
          throws IOException {
        writer.write(value, out);
      }
    };
  }

  private static <J, T> JsonDeserializer<T> reading(Class<J> jsonType, Function<J, T> convert) {
    return new JsonDeserializer<>() {
      @Override
      public T deserialize(JsonParser in, DeserializationContext context) throws IOException {
        if (!in.currentToken().isNumeric()) {
          context.handleUnexpectedToken(jsonType, in);
        }
        return convert.apply(context.readValue(in, jsonType));
      }
    };
  }
}
