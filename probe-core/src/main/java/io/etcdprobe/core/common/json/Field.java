package io.etcdprobe.core.common.json;

import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A member of the object that a record is.
 *
 * @param key its name: that of the component in snake case, with {@code ns} for {@code Nanos}
 * @param type its type
 * @param accessor the method of the record that returns it
 * @param unknown what it is if its value is {@linkplain MaybeUnknown unknown}; else null
 */
public record Field(String key, JsonType type, Method accessor, @Nullable Object unknown) {

  static Field of(Method accessor) {
    accessor.setAccessible(true);
    String key = key(accessor.getName());
    Type generic = accessor.getGenericReturnType();
    JsonType type =
        JsonType.of(
            isOptional(accessor)
                ? ((ParameterizedType) generic).getActualTypeArguments()[0]
                : generic);
    MaybeUnknown unknown = accessor.getAnnotation(MaybeUnknown.class);
    return new Field(
        accessor.getReturnType() == Duration.class ? key + "_ns" : key,
        type,
        accessor,
        unknown == null ? null : ((Scalar) type).unknown(unknown.value()));
  }

  private static boolean isOptional(Method accessor) {
    return accessor.getReturnType() == Optional.class;
  }

  private static String key(String name) {
    StringBuilder key = new StringBuilder();
    for (int i = 0; i < name.length(); i++) {
      char letter = name.charAt(i);
      if (Character.isUpperCase(letter)) {
        key.append('_');
      }
      key.append(Character.toLowerCase(letter));
    }
    return key.toString().replaceFirst("(^|_)nanos$", "$1ns");
  }

  /** Whether the value may be null. */
  public boolean nullable() {
    return unknown != null
        || isOptional(accessor)
        || accessor.getAnnotatedReturnType().isAnnotationPresent(Nullable.class);
  }

  /** Whether the members of the value stand in its place. */
  public boolean unwrapped() {
    return accessor.isAnnotationPresent(Unwrapped.class);
  }

  /** Whether the values of a map may be null. */
  public boolean valuesNullable() {
    return accessor.getAnnotatedReturnType() instanceof AnnotatedParameterizedType map
        && map.getAnnotatedActualTypeArguments().length == 2
        && map.getAnnotatedActualTypeArguments()[1].isAnnotationPresent(Nullable.class);
  }

  @Nullable Object valueIn(Object record) {
    try {
      Object value = accessor.invoke(record);
      if (value instanceof Optional<?> maybe) {
        return maybe.isPresent() ? maybe.get() : null;
      }
      return unknown != null && unknown.equals(value) ? null : value;
    } catch (ReflectiveOperationException defect) {
      throw new IllegalStateException(defect);
    }
  }

  /**
   * What the component is if the document lacks it, as one of an earlier version may: unknown,
   * null, false or without items.
   *
   * @throws MismatchException if it must have a value
   */
  @Nullable Object absent() throws MismatchException {
    if (nullable()) {
      return unknown;
    }
    return switch (type) {
      case JsonType.ByName _ -> Map.of();
      case JsonType.ByKey _ -> List.of();
      case Columns columns -> columns.read(Map.of());
      case Scalar scalar when scalar == Scalar.FLAG -> false;
      default -> throw MismatchException.at(" is missing");
    };
  }
}
