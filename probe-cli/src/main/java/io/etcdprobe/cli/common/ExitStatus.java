package io.etcdprobe.cli.common;

import io.etcdprobe.core.canstop.StopVerdict;
import io.etcdprobe.core.common.limit.Status;

/** Exit statuses of the process. */
public final class ExitStatus {

  public static final int OK = 0;
  static final int WARNING = 1;
  public static final int CRITICAL = 2;
  public static final int UNKNOWN = 3;

  /**
   * The exit status for a temporary failure that needs no manual fix. It tells the supervisor to
   * restart the service. The value is EX_TEMPFAIL from sysexits.h.
   */
  public static final int TRY_AGAIN = 75;

  private ExitStatus() {}

  public static int of(Status status) {
    return switch (status) {
      case OK -> OK;
      case WARNING -> WARNING;
      case CRITICAL -> CRITICAL;
      case UNKNOWN -> UNKNOWN;
    };
  }

  /**
   * Returns the exit status for a can-stop verdict. It is never 1, because a JVM that fails to
   * start also exits with 1.
   */
  public static int of(StopVerdict verdict) {
    return switch (verdict) {
      case YES -> OK;
      case NO -> CRITICAL;
      case UNKNOWN -> UNKNOWN;
    };
  }
}
