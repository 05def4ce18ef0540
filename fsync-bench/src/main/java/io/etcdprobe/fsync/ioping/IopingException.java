package io.etcdprobe.fsync.ioping;

import io.etcdprobe.fsync.posix.CLocale;
import io.etcdprobe.fsync.posix.PosixException;

/**
 * Signals that requests cannot be made. Carries a one-line message for the user and the exit status
 * that ioping would use.
 */
public final class IopingException extends Exception {

  private static final long serialVersionUID = 1L;

  /** Exit status for invalid arguments. */
  public static final int USAGE = 1;

  /** Exit status when the target cannot be prepared. */
  public static final int PREPARATION = 2;

  /** Exit status when a request fails. */
  public static final int REQUEST = 3;

  private final int status;

  /** Creates an exception with an exit status and a one-line message for the user. */
  public IopingException(int status, String message) {
    super(message);
    this.status = status;
  }

  /** Returns an exception whose message names the failed operation and the kernel's error. */
  static IopingException of(int status, String attempt, PosixException failed) {
    return of(status, attempt, failed.number());
  }

  static IopingException of(int status, String attempt, int number) {
    return new IopingException(status, attempt + ": " + CLocale.errorText(number));
  }

  /** Returns the exit status that ioping would use. */
  public int status() {
    return status;
  }
}
