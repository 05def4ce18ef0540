package io.etcdprobe.export.server;

import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.yaml.YamlFaults;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Collects the errors in a web configuration and its files, one line each. */
final class WebConfigErrors implements YamlFaults {

  private final Path file;
  private final List<String> lines = new ArrayList<>();
  private int missing;

  /**
   * Creates an empty list of errors.
   *
   * @param file the path of the web configuration file
   */
  WebConfigErrors(Path file) {
    this.file = file;
  }

  /** Adds an error that applies to the whole file. */
  @Override
  public void add(String what) {
    lines.add(file + ": " + what);
  }

  /**
   * Adds an error for a specific location in the file.
   *
   * @param line the line number, starting at 1
   * @param key the full name of the key, such as {@code tls_server_config.cert_file}. It is empty
   *     if the error applies to the whole document.
   */
  @Override
  public void add(int line, String key, String what) {
    lines.add(place(line, key) + what);
  }

  /**
   * Formats a location as a prefix for an error message, such as {@code web.yaml:3:
   * tls_server_config.cert_file: }.
   */
  String place(int line, String key) {
    return file + ":" + line + ": " + (key.isEmpty() ? "" : OneLine.brief(key) + ": ");
  }

  /**
   * Adds an error about a file that the web configuration references.
   *
   * @param place the location of the reference in the web configuration. It is printed before the
   *     error.
   */
  void addAt(String place, String what) {
    lines.add(place + what);
  }

  /** Adds an error for a referenced file that does not exist. */
  void addMissing(String place, String name) {
    addAt(place, name + "does not exist");
    missing++;
  }

  boolean none() {
    return lines.isEmpty();
  }

  /**
   * Throws an exception if any errors were collected.
   *
   * @throws ListenException if there are errors. The exception lists all of them.
   */
  void check() throws ListenException {
    if (!lines.isEmpty()) {
      throw new ListenException(lines, missing == lines.size());
    }
  }
}
