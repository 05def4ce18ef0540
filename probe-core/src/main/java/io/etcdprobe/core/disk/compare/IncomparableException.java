package io.etcdprobe.core.disk.compare;

/**
 * A comparison of these runs would be nonsense. The message is a line for the user: why, and how to
 * make runs that can be compared.
 */
public final class IncomparableException extends Exception {

  private static final long serialVersionUID = 1L;

  IncomparableException(String message) {
    super(message);
  }
}
