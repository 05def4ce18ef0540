package io.etcdprobe.export.server;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Holds the user name and password that a client sent with HTTP Basic authentication. */
final class BasicCredentials {

  private static final String SCHEME = "basic ";

  private final String name;
  private final byte[] password;

  private BasicCredentials(String name, byte[] password) {
    this.name = name;
    this.password = password;
  }

  /**
   * Parses an {@code Authorization} header. Returns null if the header is missing, malformed, or
   * does not use the Basic scheme.
   */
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

  /** Returns the password bytes without copying the array. */
  byte[] password() {
    return password;
  }
}
