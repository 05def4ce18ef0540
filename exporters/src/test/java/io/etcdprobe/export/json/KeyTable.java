package io.etcdprobe.export.json;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Generates a Markdown table of a schema's top-level keys, with the description and nested keys of
 * each.
 */
final class KeyTable {

  private final Map<?, ?> schema;

  private KeyTable(Map<?, ?> schema) {
    this.schema = schema;
  }

  /** Returns the table, with a newline after each row. */
  static String of(Map<String, Object> schema) {
    KeyTable table = new KeyTable(schema);
    StringBuilder text = new StringBuilder("| key | what |\n|---|---|\n");
    members(schema)
        .forEach((key, member) -> {
          if (!key.equals("schema")) {
            text.append("| `").append(key).append(isArray(member) ? "[]" : "").append("` | ");
            text.append(member.get("description")).append(table.parts(member)).append(" |\n");
          }
        });
    return text.toString();
  }

  private static boolean isArray(Map<?, ?> schema) {
    return schema.get("items") instanceof Map;
  }

  /**
   * Lists the keys of an object, or of the objects in an array, as text to append to a description.
   */
  private String parts(Map<?, ?> schema) {
    Map<String, Map<?, ?>> members = members(resolved(schema));
    if (members.isEmpty()) {
      return "";
    }
    List<Object> kinds =
        members.values().stream().<Object>map(each -> each.get("$ref")).distinct().toList();
    return ": "
        + names(members)
        + (kinds.size() == 1 && kinds.getFirst() != null
            ? ", each with " + names(members(resolved(members.values().iterator().next())))
            : "");
  }

  private static String names(Map<String, Map<?, ?>> members) {
    return members.entrySet().stream()
        .map(member -> "`" + member.getKey() + (isArray(member.getValue()) ? "[]`" : "`"))
        .collect(Collectors.joining(", "));
  }

  /**
   * Returns the underlying object schema by resolving array items, nullable unions and references.
   */
  private Map<?, ?> resolved(Map<?, ?> part) {
    if (part.get("items") instanceof Map<?, ?> item) {
      return resolved(item);
    }
    if (part.get("anyOf") instanceof List<?> either) {
      return resolved((Map<?, ?>) either.getFirst());
    }
    if (part.get("$ref") instanceof String reference) {
      String name = reference.substring(reference.lastIndexOf('/') + 1);
      return (Map<?, ?>) ((Map<?, ?>) schema.get("$defs")).get(name);
    }
    return part;
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Map<?, ?>> members(Map<?, ?> schema) {
    return schema.get("properties") instanceof Map<?, ?> members
        ? (Map<String, Map<?, ?>>) members
        : Map.of();
  }
}
