package io.etcdprobe.watch.preflight.wire;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;

/** The reason of a failed connection, for the user. */
public final class ConnectionFailureText {

  private ConnectionFailureText() {}

  /** The reason, without a full stop. */
  public static String of(Exception failed) {
    return switch (failed) {
      case EOFException ended -> "the other side closed the connection";
      case SocketTimeoutException late -> "timed out";
      case IOException other -> "the connection failed: " + other.getMessage();
      default -> String.valueOf(failed.getMessage());
    };
  }
}
