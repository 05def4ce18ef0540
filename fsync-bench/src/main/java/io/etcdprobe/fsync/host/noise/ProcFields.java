package io.etcdprobe.fsync.host.noise;

import java.util.ArrayList;
import java.util.List;
import java.util.StringTokenizer;

/**
 * Splits a line of a kernel file at whitespace. Avoids regular expressions because it runs every
 * second.
 */
final class ProcFields {

  private ProcFields() {}

  static List<String> of(String line) {
    StringTokenizer tokens = new StringTokenizer(line);
    List<String> fields = new ArrayList<>(tokens.countTokens());
    while (tokens.hasMoreTokens()) {
      fields.add(tokens.nextToken());
    }
    return fields;
  }
}
