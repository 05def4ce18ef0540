package io.etcdprobe.core.common.json;

import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How the values of a Java type appear in JSON. A record is an object with a member for each
 * component: {@code longestNanos} is {@code longest_ns}.
 */
public sealed interface JsonType
    permits Columns,
        JsonType.ByKey,
        JsonType.ByConstant,
        JsonType.ByName,
        JsonType.Constant,
        JsonType.Items,
        JsonType.Summary,
        RecordType,
        Scalar {

  /** Returns a value as JSON. */
  @Nullable Object write(Object value);

  /**
   * Returns the value that JSON stands for.
   *
   * @throws MismatchException if it stands for none of this type
   */
  Object read(@Nullable Object json) throws MismatchException;

  /**
   * Describes a type.
   *
   * @throws IllegalArgumentException if it has no form in JSON
   */
  static JsonType of(Type type) {
    if (type instanceof ParameterizedType generic) {
      Type[] arguments = generic.getActualTypeArguments();
      if (generic.getRawType() == List.class) {
        JsonType item = of(arguments[0]);
        return item instanceof RecordType entry && Entry.class.isAssignableFrom(entry.type())
            ? new ByKey(entry)
            : new Items(item);
      }
      return arguments[0] == String.class
          ? new ByName(of(arguments[1]))
          : new ByConstant(new Constant((Class<?>) arguments[0]), of(arguments[1]));
    }
    Class<?> plain = (Class<?>) type;
    Scalar scalar = Scalar.of(plain);
    if (scalar != null) {
      return scalar;
    }
    if (plain.isEnum()) {
      return new Constant(plain);
    }
    if (Summarized.class.isAssignableFrom(plain)) {
      return Summary.of(plain);
    }
    if (!plain.isRecord()) {
      throw new IllegalArgumentException("no form in JSON: " + type);
    }
    RecordType written = RecordType.of(plain);
    return InColumns.class.isAssignableFrom(plain) ? new Columns(written) : written;
  }

  /** A constant of an enum, as its key. */
  record Constant(Class<?> type) implements JsonType {

    @Override
    public String write(Object value) {
      return ((Keyed) value).key();
    }

    @Override
    public Object read(@Nullable Object json) throws MismatchException {
      String key = expect(String.class, json);
      for (Object constant : type.getEnumConstants()) {
        if (((Keyed) constant).key().equals(key)) {
          return constant;
        }
      }
      throw MismatchException.unknown(key);
    }
  }

  /** A list, as an array. */
  record Items(JsonType item) implements JsonType {

    @Override
    public List<@Nullable Object> write(Object value) {
      List<@Nullable Object> items = new ArrayList<>();
      for (Object each : (List<?>) value) {
        items.add(item.write(each));
      }
      return items;
    }

    @Override
    public List<Object> read(@Nullable Object json) throws MismatchException {
      List<Object> items = new ArrayList<>();
      for (Object each : expect(List.class, json)) {
        try {
          items.add(item.read(each));
        } catch (MismatchException mismatch) {
          throw mismatch.in("[" + items.size() + "]");
        }
      }
      return items;
    }
  }

  /** A list of entries, as an object in the list's order. Of equal keys the first counts. */
  record ByKey(RecordType item) implements JsonType {

    private static final String KEY = "key";

    /** What an entry has beside its key. */
    public List<Field> members() {
      return item.members().stream().filter(field -> !field.key().equals(KEY)).toList();
    }

    @Override
    public Map<String, @Nullable Object> write(Object value) {
      Map<String, @Nullable Object> members = new LinkedHashMap<>();
      for (Object each : (List<?>) value) {
        Map<String, @Nullable Object> member = item.write(each);
        member.remove(KEY);
        members.putIfAbsent(((Entry) each).key(), member);
      }
      return members;
    }

    @Override
    public List<Object> read(@Nullable Object json) throws MismatchException {
      List<Object> items = new ArrayList<>();
      for (Map.Entry<?, ?> member : ((Map<?, ?>) expect(Map.class, json)).entrySet()) {
        String key = (String) member.getKey();
        try {
          Map<Object, @Nullable Object> entry =
              new HashMap<>((Map<?, ?>) expect(Map.class, member.getValue()));
          entry.put(KEY, key);
          items.add(item.read(entry));
        } catch (MismatchException mismatch) {
          throw mismatch.in(key);
        }
      }
      return items;
    }
  }

  /** A map by names that come from elsewhere, as an object in the map's order. */
  record ByName(JsonType value) implements JsonType {

    @Override
    public Map<String, @Nullable Object> write(Object map) {
      Map<String, @Nullable Object> members = new LinkedHashMap<>();
      ((Map<?, ?>) map).forEach((name, each) -> members.put((String) name, value.write(each)));
      return members;
    }

    @Override
    public Map<String, Object> read(@Nullable Object json) throws MismatchException {
      Map<String, Object> map = new LinkedHashMap<>();
      for (Map.Entry<?, ?> member : ((Map<?, ?>) expect(Map.class, json)).entrySet()) {
        String name = (String) member.getKey();
        try {
          map.put(name, value.read(member.getValue()));
        } catch (MismatchException mismatch) {
          throw mismatch.in(name);
        }
      }
      return map;
    }
  }

  /** A map with a value for each constant of an enum, as an object with their keys. */
  record ByConstant(Constant constant, JsonType value) implements JsonType {

    @Override
    public Map<String, @Nullable Object> write(Object map) {
      Map<String, @Nullable Object> members = new LinkedHashMap<>();
      for (Object each : constant.type().getEnumConstants()) {
        Object there = ((Map<?, ?>) map).get(each);
        members.put(constant.write(each), there == null ? null : value.write(there));
      }
      return members;
    }

    @Override
    public Map<Object, Object> read(@Nullable Object json) throws MismatchException {
      Map<?, ?> members = expect(Map.class, json);
      Map<Object, Object> map = new LinkedHashMap<>();
      for (Object each : constant.type().getEnumConstants()) {
        String key = constant.write(each);
        try {
          map.put(each, value.read(members.get(key)));
        } catch (MismatchException mismatch) {
          throw mismatch.in(key);
        }
      }
      return map;
    }
  }

  /** A value that is no record, as the record that sums it up. */
  record Summary(RecordType written, Method restore) implements JsonType {

    private static Summary of(Class<?> type) {
      try {
        Class<?> summary = type.getMethod("summary").getReturnType();
        return new Summary(RecordType.of(summary), type.getMethod("of", summary));
      } catch (NoSuchMethodException defect) {
        throw new IllegalArgumentException(defect);
      }
    }

    @Override
    public Map<String, @Nullable Object> write(Object value) {
      return written.write(((Summarized<?>) value).summary());
    }

    @Override
    public Object read(@Nullable Object json) throws MismatchException {
      return RecordType.create(parts -> restore.invoke(null, parts), written.read(json));
    }
  }

  /** Returns JSON of one kind. */
  static <T> T expect(Class<T> kind, @Nullable Object json) throws MismatchException {
    if (!kind.isInstance(json)) {
      throw MismatchException.kind();
    }
    return kind.cast(json);
  }
}
