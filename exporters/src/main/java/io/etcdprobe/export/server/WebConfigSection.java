package io.etcdprobe.export.server;

import io.etcdprobe.core.common.yaml.YamlNode;
import io.etcdprobe.core.common.yaml.YamlNode.Entry;
import io.etcdprobe.core.common.yaml.YamlNode.Mapping;
import io.etcdprobe.core.common.yaml.YamlNode.Scalar;
import io.etcdprobe.export.text.SpellingSuggestion;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One section (a YAML mapping) of a web configuration file.
 *
 * @param at the keys that lead to the section, joined with dots. It is empty for the top level.
 * @param faults the list to which all errors are added
 */
record WebConfigSection(String at, Mapping mapping, WebConfigErrors faults) {

  /**
   * Converts a YAML mapping to a section. Returns null if the node is missing or empty. For any
   * other node, reports an error and returns null.
   */
  static @Nullable WebConfigSection of(String at, @Nullable YamlNode node, WebConfigErrors faults) {
    return switch (node) {
      case null -> null;
      case Mapping mapping -> new WebConfigSection(at, mapping, faults);
      case Scalar scalar when scalar.isNull() -> null;
      case YamlNode other -> {
        faults.add(other.line(), at, "must be a mapping");
        yield null;
      }
    };
  }

  /** Returns the nested section under a key, or null if there is none. */
  @Nullable WebConfigSection section(String key) {
    return of(path(key), mapping.get(key), faults);
  }

  private String path(String key) {
    return at.isEmpty() ? key : at + "." + key;
  }

  boolean has(String key) {
    return mapping.get(key) != null;
  }

  List<Entry> entries() {
    return mapping.entries();
  }

  /**
   * Reports an error for every key that is not in the list of known keys.
   *
   * @param unsupported maps an unsupported key to its error message. All other keys are reported as
   *     "unknown key".
   */
  void allow(List<String> known, Map<String, String> unsupported) {
    for (Entry entry : entries()) {
      if (!known.contains(entry.key())) {
        String suggestion = SpellingSuggestion.suggestion(entry.key(), known);
        String others =
            suggestion.isEmpty() ? ". Valid keys are " + String.join(", ", known) : suggestion;
        fault(entry, unsupported.getOrDefault(entry.key(), "unknown key" + others));
      }
    }
  }

  /** Returns the string value of a key, or null if there is none. */
  @Nullable String text(String key) {
    return switch (mapping.get(key)) {
      case null -> null;
      case Scalar scalar -> scalar.isNull() ? null : scalar.text();
      case YamlNode other -> {
        fault(key, "must be a single value");
        yield null;
      }
    };
  }

  /** Returns the boolean value of a key, or null if there is none. */
  @Nullable Boolean booleanValue(String key) {
    YamlNode value = mapping.get(key);
    Boolean booleanValue = value instanceof Scalar scalar ? scalar.asBoolean() : null;
    if (booleanValue == null
        && value != null
        && !(value instanceof Scalar empty && empty.isNull())) {
      fault(key, "must be true or false, without quotes");
    }
    return booleanValue;
  }

  /** Reports an error that applies to the whole section. */
  void fault(String what) {
    faults.add(mapping.line(), at, what);
  }

  void fault(Entry entry, String what) {
    faults.add(entry.line(), path(entry.key()), what);
  }

  void fault(String key, String what) {
    faults.add(line(key), path(key), what);
  }

  /** Returns the location of a key, formatted as a prefix for an error message. */
  String place(String key) {
    return faults.place(line(key), path(key));
  }

  private int line(String key) {
    return entries().stream()
        .filter(entry -> entry.key().equals(key))
        .findFirst()
        .map(Entry::line)
        .orElse(mapping.line());
  }
}
