package io.etcdprobe.watch.trace;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes a Java record as a JSON object. The object contains only the components that differ from
 * the previous value.
 */
final class RecordCodec implements Codec {

  private record Component(String key, Method accessor, Codec codec) {

    boolean isNullable() {
      return accessor.getAnnotatedReturnType().isAnnotationPresent(Nullable.class);
    }

    @Nullable Object of(Object record) {
      try {
        return accessor.invoke(record);
      } catch (ReflectiveOperationException inaccessible) {
        throw new IllegalStateException(inaccessible);
      }
    }
  }

  private final List<Component> components = new ArrayList<>();
  private final Map<String, Integer> positions = new HashMap<>();
  private final Constructor<?> constructor;

  RecordCodec(Class<?> type) {
    RecordComponent[] declared = type.getRecordComponents();
    for (RecordComponent component : declared) {
      String key =
          component.getName().replaceFirst("Nanos$", "Micros").replaceFirst("^nanos$", "micros");
      Codec codec =
          component.getType() == type
              ? this
              : Codec.of(component.getGenericType(), !key.equals(component.getName()));
      positions.put(key, components.size());
      components.add(new Component(key, component.getAccessor(), codec));
    }
    try {
      constructor =
          type.getDeclaredConstructor(
              Arrays.stream(declared).map(RecordComponent::getType).toArray(Class<?>[]::new));
    } catch (NoSuchMethodException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  @Override
  public void write(JsonGenerator out, @Nullable Object previous, Object value) throws IOException {
    out.writeStartObject();
    for (Component component : components) {
      Object before = previous == null ? null : component.of(previous);
      Object now = component.of(value);
      if (!Objects.equals(previous == null ? component.codec.missing() : before, now)) {
        out.writeFieldName(component.key);
        component.codec.writeOrNull(out, before, now);
      }
    }
    out.writeEndObject();
  }

  @Override
  public Object read(JsonParser in, @Nullable Object previous) throws IOException {
    Codec.expect(in, JsonToken.START_OBJECT);
    @Nullable Object[] values = new Object[components.size()];
    for (int i = 0; i < values.length; i++) {
      Component component = components.get(i);
      values[i] = previous == null ? component.codec.missing() : component.of(previous);
    }
    for (String key = in.nextFieldName(); key != null; key = in.nextFieldName()) {
      Integer position = positions.get(key);
      in.nextToken();
      if (position == null) {
        // The component was removed after the trace was recorded.
        in.skipChildren();
        continue;
      }
      Component component = components.get(position);
      values[position] = component.codec.readOrNull(in, values[position]);
      if (values[position] == null && !component.isNullable()) {
        throw new JsonParseException(in, key + " must not be null");
      }
    }
    try {
      return constructor.newInstance(values);
    } catch (ReflectiveOperationException | IllegalArgumentException invalid) {
      throw new JsonParseException(
          in, "invalid " + constructor.getDeclaringClass().getSimpleName(), invalid);
    }
  }

  /** Thrown when a trace has an enum constant that this version does not know. */
  static final class UnknownNameException extends IOException {
    private static final long serialVersionUID = 1;

    UnknownNameException(String key) {
      super(key);
    }
  }
}
