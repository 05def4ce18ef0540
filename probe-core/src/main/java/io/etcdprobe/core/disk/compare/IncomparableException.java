package io.etcdprobe.core.disk.compare;

/**
 * Signals that runs cannot be compared meaningfully. The message tells the user why, and how to
 * produce comparable runs.
 */
public final class IncomparableException extends Exception {

  private static final long serialVersionUID = 1L;

  IncomparableException(String message) {
    super(message);
  }
}
