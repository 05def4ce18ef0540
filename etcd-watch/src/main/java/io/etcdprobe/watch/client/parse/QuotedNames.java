package io.etcdprobe.watch.client.parse;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Finds wanted metric names in lines that start with a brace and quote the name. */
final class QuotedNames {

  private QuotedNames() {}

  /**
   * Returns the wanted family that the line names, or null if there is none and the line can be
   * skipped.
   */
  static @Nullable String family(byte[] bytes, int from, int to, FamilyNames wanted) {
    int opened = -1;
    for (int at = from; at < to; at++) {
      if (bytes[at] == '\\' && opened >= 0) {
        at++;
      } else if (bytes[at] == '"' && opened < 0) {
        opened = at + 1;
      } else if (bytes[at] == '"') {
        String family =
            wanted.of(new String(bytes, opened, at - opened, StandardCharsets.ISO_8859_1));
        if (family != null) {
          return family;
        }
        opened = -1;
      }
    }
    return null;
  }
}
