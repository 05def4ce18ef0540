package io.etcdprobe.export.server;

import java.util.Map;

/**
 * Defines limits that apply to all clients together, so that untrusted clients cannot exhaust the
 * heap.
 *
 * <p>Clients get a sixth of the heap, which is 16 MB in a sidecar. Half of it is for connection
 * buffers, and one eighth is for responses that are being sent. The rest is for garbage that has
 * not been collected yet.
 *
 * @param exchanges the maximum number of concurrent requests. A request is in progress from the
 *     client's first byte until the last byte of the response. See {@link ExchangeExecutor}.
 * @param idle the maximum number of idle keep-alive connections
 * @param answerBytes the limit for the total size of all response bodies that are being sent, in
 *     bytes. A larger response is allowed if no other response is being sent.
 */
record ServerLimits(int exchanges, int idle, long answerBytes) {

  /**
   * The heap memory to reserve per connection, in bytes. It covers the worst cases that were
   * measured on Java 25. A connection used 108 to 148 KB during a TLS handshake. After the
   * handshake, it used 131 KB with long headers. Without TLS, it used 80 KB.
   */
  private static final int CONNECTION_BYTES = 160 << 10;

  /** The rest of the heap is for the readings of a long incident. */
  private static final int HEAP_PARTS = 6;

  /**
   * The number of connections that can always have buffers, even if the heap is very small. This is
   * enough for one scraper and a few other clients.
   */
  private static final int MIN_BUFFERED = 4;

  /** The maximum number of open connections. A connection that has sent nothing yet uses 3 KB. */
  private static final int CONNECTIONS = 128;

  private static final int MAX_IDLE = 32;

  /**
   * The number of request slots that are reserved for requests that need no password check.
   * Otherwise, requests that wait for a password check could block all other clients.
   */
  private static final int UNCHECKED = 8;

  /**
   * Computes the limits for a given heap size.
   *
   * @param heapBytes the maximum heap size, in bytes
   */
  static ServerLimits of(long heapBytes) {
    long left = heapBytes / HEAP_PARTS;
    long buffered = Math.max(MIN_BUFFERED, left / 2 / CONNECTION_BYTES);
    long idle = Math.min(MAX_IDLE, buffered / 4);
    return new ServerLimits((int) Math.min(CONNECTIONS, buffered - idle), (int) idle, left / 8);
  }

  /** Returns the maximum number of requests that may wait for a password check. */
  int passwordChecks() {
    return Math.max(exchanges / 2, exchanges - UNCHECKED);
  }

  /**
   * Applies the limits to the JDK's HTTP server through system properties. The JDK reads them once
   * per process, when its server classes are initialized. This method must therefore run before any
   * code in the process creates a server. Properties that are already set are not changed.
   */
  void set() {
    Map.ofEntries(
            // This limit includes idle connections. Any further connection is closed immediately.
            Map.entry("jdk.httpserver.maxConnections", Integer.toString(CONNECTIONS)),
            Map.entry("sun.net.httpserver.maxIdleConnections", Integer.toString(idle)),
            // The timeout in seconds for a connection that sends nothing or only part of a request.
            Map.entry("sun.net.httpserver.maxReqTime", "5"),
            // The interval in milliseconds between checks for connections that have sent nothing.
            Map.entry("sun.net.httpserver.clockTick", "2000"),
            // The timeout in seconds for sending the response, because a client may read slowly.
            Map.entry("sun.net.httpserver.maxRspTime", "30"),
            // The idle timeout in seconds. It is longer than the usual scrape interval of one
            // minute.
            Map.entry("sun.net.httpserver.idleInterval", "75"),
            Map.entry("sun.net.httpserver.maxReqHeaders", "64"),
            Map.entry("sun.net.httpserver.maxReqHeaderSize", "16384"),
            // Up to this many bytes of a request body are read and discarded, so that the
            // connection can be reused.
            Map.entry("sun.net.httpserver.drainAmount", "16384"),
            // Without TCP_NODELAY, a response on a keep-alive connection waits for the client's
            // delayed ACK.
            Map.entry("sun.net.httpserver.nodelay", "true"))
        .forEach((property, value) -> {
          if (System.getProperty(property) == null) {
            System.setProperty(property, value);
          }
        });
  }
}
