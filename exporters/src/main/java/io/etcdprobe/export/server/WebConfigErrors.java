package io.etcdprobe.export.server;

import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.export.yaml.YamlFaults;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Collects the errors in a web configuration and its files, one line each. */
final class WebConfigErrors implements YamlFaults {

  private final Path file;
  private final List<String> lines = new ArrayList<>();
  private int missing;

  /**
   * @param file the web configuration
   */
  WebConfigErrors(Path file) {
    this.file = file;
  }

  /** Adds an error of the file as a whole. */
  @Override
  public void add(String what) {
    lines.add(file + ": " + what);
  }

  /**
   * Adds an error at one place of the file.
   *
   * @param line from 1
   * @param key with dots between its parts; empty for the whole document
   */
  @Override
  public void add(int line, String key, String what) {
    lines.add(place(line, key) + what);
  }

  /** {@code web.yaml:3: tls_server_config.cert_file: }. */
  String place(int line, String key) {
    return file + ":" + line + ": " + (key.isEmpty() ? "" : OneLine.brief(key) + ": ");
  }

  /** Adds an error of the file that is named at a place. */
  void addAt(String place, String what) {
    lines.add(place + what);
  }

  /** Adds a missing file that is named at a place. */
  void addMissing(String place, String name) {
    addAt(place, name + "does not exist");
    missing++;
  }

  boolean none() {
    return lines.isEmpty();
  }

  /**
   * @throws ListenException with all errors, if there are any
   */
  void check() throws ListenException {
    if (!lines.isEmpty()) {
      throw new ListenException(lines, missing == lines.size());
    }
  }
}
