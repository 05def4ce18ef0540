package io.etcdprobe.watch.client.start;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses command-line flags like Go's flag package, which etcd uses. */
final class CommandLine {

  private static final Pattern FLAG = Pattern.compile("(?s)--?([a-z][a-z\\d-]*)(?:=(.*))?");

  private CommandLine() {}

  /**
   * Returns the value of a flag. The flag may have one or two dashes. The value comes after {@code
   * =} or as the next argument. If a flag is repeated, the last value wins.
   *
   * @param line the program and its arguments
   * @param flag the flag name without dashes
   * @return null if the flag is absent
   */
  static @Nullable String flag(List<String> line, String flag) {
    String value = null;
    for (int i = 1; i < line.size(); i++) {
      String argument = line.get(i);
      if (argument.equals("--")) {
        break;
      }
      int dashes = argument.startsWith("--") ? 2 : argument.startsWith("-") ? 1 : 0;
      if (dashes == 0) {
        continue;
      }
      String name = argument.substring(dashes);
      if (name.startsWith(flag + "=")) {
        value = name.substring(flag.length() + 1);
      } else if (name.equals(flag)) {
        i++;
        value = i < line.size() ? line.get(i) : "";
      }
    }
    return value;
  }

  /**
   * Returns all flags by name. Which flags take a value is unknown here, so a flag counts as true
   * if the next argument is a flag too.
   */
  static Map<String, String> flags(List<String> line) {
    Map<String, String> flags = new HashMap<>();
    for (int i = 1; i < line.size(); i++) {
      Matcher flag = FLAG.matcher(line.get(i));
      if (!flag.matches()) {
        continue;
      }
      String value = flag.group(2);
      // A credential may start with a dash, and must not be taken for the name of a flag.
      if (value == null
          && i + 1 < line.size()
          && (!line.get(i + 1).startsWith("-") || flag.group(1).matches(".*(token|password)"))) {
        value = line.get(++i);
      }
      flags.put(flag.group(1), value == null ? "true" : value);
    }
    return flags;
  }
}
