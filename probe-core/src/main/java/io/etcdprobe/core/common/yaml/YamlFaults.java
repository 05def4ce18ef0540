package io.etcdprobe.core.common.yaml;

/** Collects the errors found in a YAML text. */
public interface YamlFaults {

  /** Records an error that applies to the whole text. */
  void add(String what);

  /**
   * Records an error at a specific place in the text.
   *
   * @param line the line number, starting at 1
   * @param key the dotted key path, or empty for the whole document
   */
  void add(int line, String key, String what);
}
