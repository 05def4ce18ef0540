package io.etcdprobe.export.server;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** A client's user name and password. */
final class BasicCredentials {

  private static final String SCHEME = "basic ";

  private final String name;
  private final byte[] password;

  private BasicCredentials(String name, byte[] password) {
    this.name = name;
    this.password = password;
  }

  /** Reads a header {@code Authorization}; null if it is missing, not Basic, or damaged. */
  static @Nullable BasicCredentials of(@Nullable String header) {
    if (header == null || !header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
      return null;
    }
    byte[] decoded;
    try {
      decoded = Base64.getDecoder().decode(header.substring(SCHEME.length()).trim());
    } catch (IllegalArgumentException notBase64) {
      return null;
    }
    int colon = 0;
    while (colon < decoded.length && decoded[colon] != ':') {
      colon++;
    }
    if (colon == decoded.length) {
      return null;
    }
    return new BasicCredentials(
        new String(decoded, 0, colon, StandardCharsets.UTF_8),
        Arrays.copyOfRange(decoded, colon + 1, decoded.length));
  }

  String name() {
    return name;
  }

  /** The array itself, not a copy. */
  byte[] password() {
    return password;
  }
}
