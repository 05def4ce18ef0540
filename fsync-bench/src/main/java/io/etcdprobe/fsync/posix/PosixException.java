package io.etcdprobe.fsync.posix;

import java.io.IOException;

/** Signals that a system call failed. The message names the call, the file and the error. */
public sealed class PosixException extends IOException permits AsyncRequest.SubmitException {

  private static final long serialVersionUID = 1L;

  private final String call;
  private final Errno errno;
  private final int number;

  PosixException(String call, String file, int number) {
    super(call + " " + file + ": " + text(number));
    this.call = call;
    this.errno = Errno.of(number);
    this.number = number;
  }

  /**
   * Creates an exception for a failed system call.
   *
   * @param call the name of the system call
   * @param file the file that the call operated on
   * @param errno the error, which must not be {@link Errno#OTHER}
   */
  public static PosixException of(String call, String file, Errno errno) {
    return new PosixException(call, file, errno.number());
  }

  /** Creates an exception for the use of an object that is already closed. */
  public static PosixException closed(String what) {
    return of("use", what, Errno.EBADF);
  }

  /** Returns the name of the system call. */
  public String call() {
    return call;
  }

  /** Returns the raw error number. */
  public int number() {
    return number;
  }

  /** Returns the error as an enum constant. */
  public Errno errno() {
    return errno;
  }

  /** Returns a human-readable description of the error. */
  public String text() {
    return text(number);
  }

  private static String text(int number) {
    Errno errno = Errno.of(number);
    return errno == Errno.OTHER ? CLocale.errorText(number) : errno.text();
  }
}
