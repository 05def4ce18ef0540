package io.etcdprobe.core.common.json;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A record, as an object with a member for each component.
 *
 * @param type the record's class
 * @param members all that the object has: what is {@linkplain Derived derived}, then the components
 * @param fields its components, in their order
 * @param constructor the one that takes them all
 */
public record RecordType(
    Class<?> type, List<Field> members, List<Field> fields, Constructor<?> constructor)
    implements JsonType {

  private static final ClassValue<RecordType> KNOWN =
      new ClassValue<>() {
        @Override
        protected RecordType computeValue(Class<?> type) {
          List<Field> fields =
              Stream.of(type.getRecordComponents())
                  .map(component -> Field.of(component.getAccessor()))
                  .toList();
          Class<?>[] types =
              fields.stream()
                  .map(field -> field.accessor().getReturnType())
                  .toArray(Class<?>[]::new);
          try {
            Constructor<?> constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            return new RecordType(type, members(type, fields), fields, constructor);
          } catch (NoSuchMethodException defect) {
            throw new IllegalStateException(defect);
          }
        }
      };

  private static List<Field> members(Class<?> type, List<Field> fields)
      throws NoSuchMethodException {
    Derived derived = type.getAnnotation(Derived.class);
    if (derived == null) {
      return fields;
    }
    List<Field> members = new ArrayList<>();
    for (String name : derived.value()) {
      members.add(Field.of(type.getMethod(name)));
    }
    members.addAll(fields);
    return members;
  }

  /** Describes a record's class. */
  public static RecordType of(Class<?> type) {
    return KNOWN.get(type);
  }

  @Override
  public Map<String, @Nullable Object> write(Object value) {
    Map<String, @Nullable Object> object = new LinkedHashMap<>();
    for (Field field : members) {
      Object member = field.valueIn(value);
      if (member != null && field.type() instanceof RecordType part && field.unwrapped()) {
        object.putAll(part.write(member));
      } else {
        object.put(field.key(), member == null ? null : field.type().write(member));
      }
    }
    return object;
  }

  @Override
  public Object read(@Nullable Object json) throws MismatchException {
    Map<?, ?> object = JsonType.expect(Map.class, json);
    @Nullable Object[] values = new @Nullable Object[fields.size()];
    for (int i = 0; i < values.length; i++) {
      Field field = fields.get(i);
      Object member = field.unwrapped() ? object : object.get(field.key());
      try {
        values[i] = member == null ? field.absent() : field.type().read(member);
      } catch (MismatchException mismatch) {
        throw mismatch.in(field.key());
      }
    }
    return create(parts -> constructor.newInstance(parts), values);
  }

  /** Makes a value of its parts. */
  interface Maker {
    Object make(@Nullable Object... parts) throws ReflectiveOperationException;
  }

  /**
   * Makes a value.
   *
   * @throws MismatchException if its type refuses the parts
   */
  static Object create(Maker maker, @Nullable Object... parts) throws MismatchException {
    try {
      return maker.make(parts);
    } catch (InvocationTargetException refused) {
      if (refused.getCause() instanceof RuntimeException impossible) {
        throw MismatchException.impossible(impossible);
      }
      throw new IllegalStateException(refused);
    } catch (ReflectiveOperationException defect) {
      throw new IllegalStateException(defect);
    }
  }
}
