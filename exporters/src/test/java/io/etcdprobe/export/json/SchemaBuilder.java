package io.etcdprobe.export.json;

import io.etcdprobe.core.common.json.Columns;
import io.etcdprobe.core.common.json.Field;
import io.etcdprobe.core.common.json.JsonType;
import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.json.RecordType;
import io.etcdprobe.core.common.json.Scalar;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Makes the JSON schema of a record (2020-12, strict). The Javadoc of a component is its
 * description, and names its range: {@code 0 to 1}, {@code 1 or more}, {@code negative}. Without
 * that, a number is 0 or more.
 */
final class SchemaBuilder {

  private static final Pattern RANGE = Pattern.compile("\\b(\\d+) (?:to (\\d+)\\b|or more\\b)");

  private final RecordDocs docs = new RecordDocs();

  /** How often a class is needed. What is needed more than once has a definition of its own. */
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
    RecordType type = RecordType.of(result);
    builder.count(type);
    Map<String, Object> schema = new LinkedHashMap<>();
    schema.put("$schema", "https://json-schema.org/draft/2020-12/schema");
    schema.put("$id", "urn:" + format.replace('/', ':'));
    schema.put("description", builder.docs.of(result));
    Map<String, Object> members = members("schema", members("const", format));
    members.putAll(builder.properties(type, type.members()));
    schema.putAll(object(members));
    if (!builder.definitions.isEmpty()) {
      schema.put("$defs", builder.definitions);
    }
    return schema;
  }

  private void count(JsonType type) {
    switch (type) {
      case Columns _, Scalar _, JsonType.Constant _ -> {}
      case JsonType.Items items -> count(items.item());
      case JsonType.ByKey list -> count(list.item());
      case JsonType.ByName map -> count(map.value());
      case JsonType.ByConstant map ->
          Stream.of(map.constant().type().getEnumConstants()).forEach(each -> count(map.value()));
      case JsonType.Summary summary -> count(summary.written());
      case RecordType written -> {
        if (uses.merge(written.type(), 1, Integer::sum) == 1) {
          written.members().forEach(field -> count(field.type()));
        }
      }
    }
  }

  private Map<String, Object> properties(RecordType owner, List<Field> fields) {
    Map<String, Object> members = new LinkedHashMap<>();
    for (Field field : fields) {
      if (field.unwrapped() && field.type() instanceof RecordType part) {
        members.putAll(properties(part, part.members()));
      } else {
        members.put(field.key(), member(owner, field));
      }
    }
    return members;
  }

  private Map<String, Object> member(RecordType owner, Field field) {
    String meaning = docs.of(owner.type(), field.accessor().getName());
    return described(meaning, schema(field, meaning));
  }

  private static Map<String, Object> described(String meaning, Map<String, Object> schema) {
    Map<String, Object> described = new LinkedHashMap<>();
    described.put("description", meaning);
    described.putAll(schema);
    return described;
  }

  /** An object that has these members and no others. */
  private static Map<String, Object> object(Map<String, Object> members) {
    Map<String, Object> schema = new LinkedHashMap<>();
    schema.put("type", "object");
    schema.put("additionalProperties", false);
    schema.put("required", List.copyOf(members.keySet()));
    schema.put("properties", members);
    return schema;
  }

  private Map<String, Object> schema(Field field, String meaning) {
    return field.type() instanceof JsonType.ByConstant map
        ? orNull(field.nullable(), byConstant(map, field.valuesNullable()))
        : schema(field.type(), field.nullable(), meaning);
  }

  private Map<String, Object> schema(JsonType type, boolean nullable, String meaning) {
    return switch (type) {
      case Scalar scalar -> scalar(scalar, nullable, meaning);
      case JsonType.Constant constant -> orNull(nullable, constants(constant.type()));
      case JsonType.Items items ->
          orNull(nullable, members("type", "array", "items", schema(items.item(), false, meaning)));
      case JsonType.ByKey list ->
          members(
              "type",
              "object",
              "additionalProperties",
              shared(
                  list.item().type(),
                  false,
                  () -> object(properties(list.item(), list.members()))));
      case JsonType.ByName map ->
          orNull(
              nullable,
              members(
                  "type", "object", "additionalProperties", schema(map.value(), false, meaning)));
      case JsonType.ByConstant map -> orNull(nullable, byConstant(map, false));
      case JsonType.Summary summary -> schema(summary.written(), nullable, meaning);
      case RecordType written ->
          shared(written.type(), nullable, () -> object(properties(written, written.members())));
      case Columns columns -> orNull(nullable, columns(columns.row()));
    };
  }

  private Map<String, Object> byConstant(JsonType.ByConstant map, boolean nullable) {
    Map<String, Object> members = new LinkedHashMap<>();
    for (Object each : map.constant().type().getEnumConstants()) {
      String what = docs.of(map.constant().type(), ((Enum<?>) each).name());
      members.put(((Keyed) each).key(), described(what, schema(map.value(), nullable, what)));
    }
    return object(members);
  }

  private Map<String, Object> columns(RecordType row) {
    Map<String, Object> members = new LinkedHashMap<>();
    for (Field field : row.fields()) {
      String meaning = docs.of(row.type(), field.accessor().getName());
      members.put(
          field.key(),
          described(
              meaning,
              field.type() instanceof RecordType part
                  ? columns(part)
                  : members("type", "array", "items", schema(field, meaning))));
    }
    return object(members);
  }

  /** A definition, if more than one place needs it. */
  private Map<String, Object> shared(
      Class<?> type, boolean nullable, Supplier<Map<String, Object>> schema) {
    if (uses.getOrDefault(type, 0) < 2) {
      return orNull(nullable, schema.get());
    }
    String name = type.getSimpleName();
    if (!definitions.containsKey(name)) {
      definitions.put(name, described(docs.of(type), schema.get()));
    }
    Map<String, Object> reference = members("$ref", "#/$defs/" + name);
    return nullable ? members("anyOf", List.of(reference, members("type", "null"))) : reference;
  }

  private static Map<String, Object> constants(Class<?> type) {
    List<Object> keys = new ArrayList<>();
    Stream.of(type.getEnumConstants()).forEach(each -> keys.add(((Keyed) each).key()));
    return members("type", "string", "enum", keys);
  }

  private static Map<String, Object> scalar(Scalar type, boolean nullable, String meaning) {
    return switch (type) {
      case FLAG -> orNull(nullable, members("type", "boolean"));
      case TEXT -> orNull(nullable, members("type", "string"));
      case MOMENT -> orNull(nullable, members("type", "string", "format", "date-time"));
      case SMALL, WHOLE, DURATION -> orNull(nullable, number("integer", meaning));
      case NUMBER -> orNull(nullable, number("number", meaning));
      case INTERVAL ->
          orNull(
              nullable,
              members(
                  "type",
                  "array",
                  "prefixItems",
                  List.of(number("number", meaning), orNull(true, number("number", meaning))),
                  "items",
                  false,
                  "minItems",
                  2));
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
