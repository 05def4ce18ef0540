package io.etcdprobe.cli.common;

import java.util.logging.LogManager;

/** The logs of the libraries. */
public final class LibraryLogs {

  private LibraryLogs() {}

  /**
   * Switches them off: the outcome of each question already contains what gRPC and Netty would log.
   */
  public static void silence() {
    LogManager.getLogManager().reset();
  }
}
