package io.etcdprobe.export.json;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import io.etcdprobe.core.common.json.Interval;
import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.json.MaybeUnknown;
import io.etcdprobe.core.common.text.Where;
import io.etcdprobe.core.disk.RunTimeline;
import io.etcdprobe.core.finding.Evidence;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Generates a strict JSON Schema (version 2020-12) for a record. The schema lists the properties
 * that Jackson writes. The Javadoc of each record component becomes the description of its
 * property.
 *
 * <p>The phrases {@code 0 to 1}, {@code 1 or more} and {@code negative} in that Javadoc set the
 * allowed range of a number. Without such a phrase, a number must be 0 or more. A map with enum
 * keys must have all of them, unless its Javadoc says that some are {@code left out}.
 */
final class SchemaBuilder {

  private static final Pattern RANGE = Pattern.compile("\\b(\\d+) (?:to (\\d+)\\b|or more\\b)");

  /** Shared, because most documents use the same records, and parsing their sources is slow. */
  private static final RecordDocs DOCS = new RecordDocs();

  /**
   * The number of times that each class is used. A class that is used more than once gets a shared
   * definition.
   */
  private final Map<Class<?>, Integer> uses = new HashMap<>();

  private final Map<String, Object> definitions = new TreeMap<>();

  private SchemaBuilder() {}

  /**
   * Returns the schema of a document.
   *
   * @param format its name and version, such as {@code etcd-probe/disk/v1}
   */
  static Map<String, Object> of(String format, Class<?> result) {
    SchemaBuilder builder = new SchemaBuilder();
    JavaType type = Json.mapper().constructType(result);
    builder.count(type);
    Map<String, Object> schema = new LinkedHashMap<>();
    schema.put("$schema", "https://json-schema.org/draft/2020-12/schema");
    schema.put("$id", "urn:" + format.replace('/', ':'));
    schema.put("description", DOCS.of(result));
    Map<String, Object> members = members("schema", members("const", format));
    members.putAll(builder.properties(type));
    schema.putAll(object(members));
    if (!builder.definitions.isEmpty()) {
      schema.put("$defs", builder.definitions);
    }
    return schema;
  }

  private static BeanDescription describe(JavaType type) {
    return Json.mapper().getSerializationConfig().introspect(type);
  }

  /** Returns the type that Jackson actually serializes for the given declared type. */
  private static JavaType written(JavaType type) {
    if (type.hasRawClass(Optional.class)) {
      return written(type.containedType(0));
    }
    if (type.isCollectionLikeType() && type.getContentType().hasRawClass(Evidence.class)) {
      return Json.mapper()
          .getTypeFactory()
          .constructMapType(Map.class, String.class, Evidence.Value.class);
    }
    AnnotatedMember value = describe(type).findJsonValueAccessor();
    return value != null && value.getRawType().isRecord() && !type.hasRawClass(RunTimeline.class)
        ? value.getType()
        : type;
  }

  private void count(JavaType declared) {
    JavaType type = written(declared);
    if (type.isContainerType()) {
      boolean byEnum = type.isMapLikeType() && type.getKeyType().isEnumType();
      int times = byEnum ? type.getKeyType().getRawClass().getEnumConstants().length : 1;
      for (int i = 0; i < times; i++) {
        count(type.getContentType());
      }
    } else if (type.isRecordType() && uses.merge(type.getRawClass(), 1, Integer::sum) == 1) {
      describe(type).findProperties().forEach(property -> count(property.getPrimaryType()));
    }
  }

  private Map<String, Object> properties(JavaType owner) {
    Map<String, Object> members = new LinkedHashMap<>();
    for (BeanPropertyDefinition property : describe(owner).findProperties()) {
      if (property.getGetter().hasAnnotation(JsonUnwrapped.class)) {
        members.putAll(properties(property.getPrimaryType()));
      } else {
        String meaning = DOCS.of(owner.getRawClass(), property.getInternalName());
        members.put(property.getName(), described(meaning, schema(property, meaning)));
      }
    }
    return members;
  }

  private static Map<String, Object> described(String meaning, Map<String, Object> schema) {
    Map<String, Object> described = new LinkedHashMap<>();
    described.put("description", meaning);
    described.putAll(schema);
    return described;
  }

  /** Returns the schema of an object that must have exactly the given properties. */
  private static Map<String, Object> object(Map<String, Object> members) {
    Map<String, Object> schema = new LinkedHashMap<>();
    schema.put("type", "object");
    schema.put("additionalProperties", false);
    schema.put("required", List.copyOf(members.keySet()));
    schema.put("properties", members);
    return schema;
  }

  private Map<String, Object> schema(BeanPropertyDefinition property, String meaning) {
    JavaType type = property.getPrimaryType();
    Method getter = property.getGetter().getAnnotated();
    AnnotatedType annotated = getter.getAnnotatedReturnType();
    if (type.isMapLikeType() && type.getKeyType().isEnumType()) {
      AnnotatedType value =
          ((AnnotatedParameterizedType) annotated).getAnnotatedActualTypeArguments()[1];
      Map<String, Object> schema = byEnum(type, value.isAnnotationPresent(Nullable.class));
      if (meaning.contains("left out")) {
        schema.remove("required");
      }
      return schema;
    }
    boolean nullable =
        annotated.isAnnotationPresent(Nullable.class)
            || getter.isAnnotationPresent(MaybeUnknown.class)
            || type.hasRawClass(Optional.class);
    return schema(type, nullable, meaning);
  }

  private Map<String, Object> schema(JavaType declared, boolean nullable, String meaning) {
    JavaType type = written(declared);
    if (type.hasRawClass(RunTimeline.class)) {
      return columns(Json.mapper().constructType(RunTimeline.Point.class));
    }
    if (type.isRecordType() && !type.hasRawClass(Interval.class)) {
      return shared(type.getRawClass(), nullable, () -> object(properties(type)));
    }
    Map<String, Object> schema;
    if (type.hasRawClass(Where.class)) {
      List<String> roles = Stream.of(Where.Role.values()).map(Where.Role::key).toList();
      schema =
          object(
              members(
                  "role",
                  members(
                      "description",
                      "the nodes, if their names are unknown or do not matter",
                      "type",
                      "string",
                      "enum",
                      roles)));
      schema.put("type", List.of("string", "object", "null"));
      return schema;
    } else if (type.isEnumType()) {
      schema = constants(type.getRawClass());
    } else if (type.isCollectionLikeType()) {
      schema = members("type", "array", "items", schema(type.getContentType(), false, meaning));
    } else if (type.isMapLikeType()) {
      schema =
          members(
              "type",
              "object",
              "additionalProperties",
              schema(type.getContentType(), false, meaning));
    } else {
      schema = scalar(type.getRawClass(), meaning);
    }
    return orNull(nullable, schema);
  }

  private Map<String, Object> byEnum(JavaType map, boolean nullable) {
    Class<?> keys = map.getKeyType().getRawClass();
    Map<String, Object> members = new LinkedHashMap<>();
    for (Object each : keys.getEnumConstants()) {
      String what = DOCS.of(keys, ((Enum<?>) each).name());
      members.put(
          ((Keyed) each).key(), described(what, schema(map.getContentType(), nullable, what)));
    }
    return object(members);
  }

  private Map<String, Object> columns(JavaType row) {
    Map<String, Object> members = new LinkedHashMap<>();
    for (BeanPropertyDefinition property : describe(row).findProperties()) {
      String meaning = DOCS.of(row.getRawClass(), property.getInternalName());
      members.put(
          property.getName(),
          described(
              meaning,
              property.getPrimaryType().isRecordType()
                  ? columns(property.getPrimaryType())
                  : members("type", "array", "items", schema(property, meaning))));
    }
    return object(members);
  }

  /**
   * Returns the schema of a type. If the type is used more than once, returns a reference to a
   * shared definition. Otherwise, returns the full schema.
   */
  private Map<String, Object> shared(
      Class<?> type, boolean nullable, Supplier<Map<String, Object>> schema) {
    if (uses.getOrDefault(type, 0) < 2) {
      return orNull(nullable, schema.get());
    }
    String name = type.getSimpleName();
    if (!definitions.containsKey(name)) {
      definitions.put(name, described(DOCS.of(type), schema.get()));
    }
    Map<String, Object> reference = members("$ref", "#/$defs/" + name);
    return nullable ? members("anyOf", List.of(reference, members("type", "null"))) : reference;
  }

  private static Map<String, Object> constants(Class<?> type) {
    List<Object> keys = new ArrayList<>();
    Stream.of(type.getEnumConstants()).forEach(each -> keys.add(((Keyed) each).key()));
    return members("type", "string", "enum", keys);
  }

  private static Map<String, Object> scalar(Class<?> type, String meaning) {
    return switch (type.getSimpleName()) {
      case "boolean", "Boolean" -> members("type", "boolean");
      case "String" -> members("type", "string");
      case "Instant" -> members("type", "string", "format", "date-time");
      case "int", "Integer", "long", "Long", "Duration" -> number("integer", meaning);
      case "double", "Double" -> number("number", meaning);
      case "Interval" -> {
        List<Object> ends =
            List.of(number("number", meaning), orNull(true, number("number", meaning)));
        yield members("type", "array", "prefixItems", ends, "items", false, "minItems", 2);
      }
      default -> throw new IllegalArgumentException("no schema for " + type);
    };
  }

  private static Map<String, Object> number(String type, String meaning) {
    Map<String, Object> schema = members("type", type);
    Matcher range = RANGE.matcher(meaning);
    if (range.find()) {
      schema.put("minimum", Long.valueOf(range.group(1)));
      if (range.group(2) != null) {
        schema.put("maximum", Long.valueOf(range.group(2)));
      }
    } else if (!meaning.contains("negative")) {
      schema.put("minimum", 0);
    }
    return schema;
  }

  private static Map<String, Object> orNull(boolean nullable, Map<String, Object> schema) {
    if (nullable) {
      schema.replace("type", List.of(schema.get("type"), "null"));
      if (schema.get("enum") instanceof List<?> keys) {
        List<Object> orNull = new ArrayList<>(keys);
        orNull.add(null);
        schema.replace("enum", orNull);
      }
    }
    return schema;
  }

  private static Map<String, Object> members(Object... keysAndValues) {
    Map<String, Object> members = new LinkedHashMap<>();
    for (int i = 0; i < keysAndValues.length; i += 2) {
      members.put((String) keysAndValues[i], keysAndValues[i + 1]);
    }
    return members;
  }
}
