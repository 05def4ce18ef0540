package io.etcdprobe.export.server;

import io.etcdprobe.export.text.SpellingSuggestion;
import io.etcdprobe.export.yaml.YamlNode;
import io.etcdprobe.export.yaml.YamlNode.Entry;
import io.etcdprobe.export.yaml.YamlNode.Mapping;
import io.etcdprobe.export.yaml.YamlNode.Scalar;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keys and values of a web configuration file that belong together.
 *
 * @param at the keys above them, with dots; empty at the top
 * @param faults receives all errors
 */
record WebConfigSection(String at, Mapping mapping, WebConfigErrors faults) {

  /** A part of the file as a section; null if it is empty or something else. */
  static @Nullable WebConfigSection of(String at, @Nullable YamlNode node, WebConfigErrors faults) {
    return switch (node) {
      case null -> null;
      case Mapping mapping -> new WebConfigSection(at, mapping, faults);
      case Scalar scalar when scalar.nothing() -> null;
      case YamlNode other -> {
        faults.add(other.line(), at, "must be a mapping");
        yield null;
      }
    };
  }

  /** The section below a key; null if there is none. */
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
   * Refuses all other keys.
   *
   * @param notTaken the reasons for some of these, by key
   */
  void allow(List<String> known, Map<String, String> notTaken) {
    for (Entry entry : entries()) {
      if (!known.contains(entry.key())) {
        String suggestion = SpellingSuggestion.suggestion(entry.key(), known);
        String others =
            suggestion.isEmpty() ? ". Valid keys are " + String.join(", ", known) : suggestion;
        fault(entry, notTaken.getOrDefault(entry.key(), "unknown key" + others));
      }
    }
  }

  /** The text behind a key; null if there is none. */
  @Nullable String text(String key) {
    return switch (mapping.get(key)) {
      case null -> null;
      case Scalar scalar -> scalar.nothing() ? null : scalar.text();
      case YamlNode other -> {
        fault(key, "must be a single value");
        yield null;
      }
    };
  }

  /** The switch behind a key; null if there is none. */
  @Nullable Boolean truth(String key) {
    YamlNode value = mapping.get(key);
    Boolean truth = value instanceof Scalar scalar ? scalar.truth() : null;
    if (truth == null && value != null && !(value instanceof Scalar empty && empty.nothing())) {
      fault(key, "must be true or false, without quotes");
    }
    return truth;
  }

  /** Reports an error of the whole section. */
  void fault(String what) {
    faults.add(mapping.line(), at, what);
  }

  void fault(Entry entry, String what) {
    faults.add(entry.line(), path(entry.key()), what);
  }

  void fault(String key, String what) {
    faults.add(line(key), path(key), what);
  }

  /** The place of a key, to begin a message with. */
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
