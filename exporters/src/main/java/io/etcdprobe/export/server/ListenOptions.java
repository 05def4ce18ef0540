package io.etcdprobe.export.server;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The listener's address and configuration.
 *
 * @param host a host name or address of this machine, or empty to listen on all addresses
 * @param port the TCP port, or 0 for any free port
 * @param webConfig the file that configures TLS and users, or null for plain HTTP without
 *     authentication
 */
public record ListenOptions(String host, int port, @Nullable Path webConfig) {

  private static final int MAX_PORT = 65_535;

  /**
   * Validates the port.
   *
   * @throws IllegalArgumentException if the port is not between 0 and 65535
   */
  public ListenOptions {
    if (port < 0 || port > MAX_PORT) {
      throw new IllegalArgumentException("port " + port + " is not within 0 to 65535");
    }
  }

  /** Returns the host and port as text, such as {@code 127.0.0.1:9579}. */
  String address() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}
