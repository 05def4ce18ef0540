package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.UsageException;
import java.nio.file.Path;

/**
 * Where the sidecar writes its events. An event is one line that says that a problem began, changed
 * or ended.
 */
public sealed interface EventTarget {

  /** Writes one line per event to standard output. */
  record StandardOutput() implements EventTarget {}

  /** Writes text for people to standard output, with a priority that journald understands. */
  record Journal() implements EventTarget {}

  /** Appends one line per event to a file. */
  record ToFile(Path path) implements EventTarget {}

  /** Discards events. */
  record Nowhere() implements EventTarget {}

  /** Parses {@code stdout}, {@code journal}, {@code off} or a file name. */
  static EventTarget parse(String text) throws UsageException {
    return switch (text) {
      case "stdout" -> new StandardOutput();
      case "journal" -> new Journal();
      case "off" -> new Nowhere();
      default -> new ToFile(ValueType.path(ValueType.filled(text, "stdout|journal|FILE|off")));
    };
  }
}
