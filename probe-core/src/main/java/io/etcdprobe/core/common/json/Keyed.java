package io.etcdprobe.core.common.json;

import java.util.Locale;

/** A constant of an enum with a name in JSON. */
public interface Keyed {

  /** The constant's name, as {@link Enum#name} has it. */
  String name();

  /**
   * The name in JSON, which never changes: that of the constant, in lower case and with hyphens,
   * unless it has another one.
   */
  default String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
