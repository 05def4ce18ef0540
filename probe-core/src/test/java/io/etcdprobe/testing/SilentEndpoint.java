package io.etcdprobe.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/** A port that listens but never responds. The sidecar probes the disk as for a hanging member. */
public final class SilentEndpoint {
  private static final ServerSocket SOCKET = listen();

  /** The URL, which stays valid until the tests exit. */
  public static final String URL = "http://127.0.0.1:" + SOCKET.getLocalPort();

  private SilentEndpoint() {}

  private static ServerSocket listen() {
    try {
      return new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
