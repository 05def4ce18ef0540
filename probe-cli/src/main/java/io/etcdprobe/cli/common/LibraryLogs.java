package io.etcdprobe.cli.common;

import java.util.logging.LogManager;

/** Controls the logging of third-party libraries. */
public final class LibraryLogs {

  private LibraryLogs() {}

  /**
   * Turns off library logging, because the result of each request already contains the errors that
   * gRPC and Netty would log.
   */
  public static void silence() {
    LogManager.getLogManager().reset();
  }
}
