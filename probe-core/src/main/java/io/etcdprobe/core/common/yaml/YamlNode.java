package io.etcdprobe.core.common.yaml;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A node of a YAML document, with the 1-based number of the line where it starts. */
public sealed interface YamlNode {

  int line();

  /**
   * A single value.
   *
   * @param text the value as written, with quotes removed and escapes resolved
   * @param plain whether the value is unquoted, so that it may also be a null, a boolean or a
   *     number
   */
  record Scalar(int line, String text, boolean plain) implements YamlNode {

    private static final Set<String> NULL_WORDS = Set.of("", "~", "null", "Null", "NULL");

    /**
     * The spellings of true in YAML 1.1. Prometheus exporters use a library for that YAML version.
     */
    private static final Set<String> YES =
        Set.of("y", "Y", "yes", "Yes", "YES", "true", "True", "TRUE", "on", "On", "ON");

    private static final Set<String> NO =
        Set.of("n", "N", "no", "No", "NO", "false", "False", "FALSE", "off", "Off", "OFF");

    /** Returns whether the value is empty or a YAML null. */
    public boolean isNull() {
      return plain && NULL_WORDS.contains(text);
    }

    /** Returns the value as a boolean, or null if it is not a YAML boolean. */
    public @Nullable Boolean asBoolean() {
      if (plain && YES.contains(text)) {
        return true;
      }
      return (plain && NO.contains(text)) ? false : null;
    }
  }

  /** A YAML mapping with unique keys. */
  record Mapping(int line, List<Entry> entries) implements YamlNode {

    /** Returns the value of a key, or null if the key is absent. */
    public @Nullable YamlNode get(String key) {
      for (Entry entry : entries) {
        if (entry.key().equals(key)) {
          return entry.value();
        }
      }
      return null;
    }
  }

  /**
   * One key and value of a mapping.
   *
   * @param line the line number of the key
   */
  record Entry(int line, String key, YamlNode value) {}

  /** A YAML list. */
  record Sequence(int line, List<YamlNode> elements) implements YamlNode {}
}
