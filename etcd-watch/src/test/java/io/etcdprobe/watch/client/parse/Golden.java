package io.etcdprobe.watch.client.parse;

import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

/** Loads responses that were recorded from real members. */
public final class Golden {

  private Golden() {}

  static InputStream open(String version, String file) {
    return Objects.requireNonNull(Golden.class.getResourceAsStream(version + "/" + file), file);
  }

  public static byte[] bytes(String version, String file) throws IOException {
    try (InputStream in = open(version, file)) {
      return in.readAllBytes();
    }
  }
}
