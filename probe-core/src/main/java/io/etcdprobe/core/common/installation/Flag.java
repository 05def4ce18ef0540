package io.etcdprobe.core.common.installation;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A change to one of etcd's flags.
 *
 * @param name the name, without dashes in front
 * @param value the new value, or null to remove the flag
 */
record Flag(String name, @Nullable String value) {

  private static final String LISTEN_URL = "https?://(?:localhost|[0-9.]{7,15}):[0-9]{1,5}";

  /** Allows no character that has a meaning in sed's scripts or in YAML. */
  private static final Pattern SAFE =
      Pattern.compile(
          "--([a-z0-9][a-z0-9-]*)(?:=([\\w-][\\w.=-]*|(?<=^--listen-client-urls=)URL(?:,URL){0,30}))?"
              .replace("URL", LISTEN_URL));

  /** Parses {@code --name=value} or {@code --name}. Returns empty if a script cannot contain it. */
  static Optional<Flag> of(String argument) {
    Matcher flag = SAFE.matcher(argument);
    return flag.matches() ? Optional.of(new Flag(flag.group(1), flag.group(2))) : Optional.empty();
  }

  /** Returns the flag as it is written on a command line. */
  String argument() {
    return "--" + name + (value == null ? "" : "=" + value);
  }

  /** Returns the name of the flag's environment variable. */
  String variable() {
    return "ETCD_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
  }
}
