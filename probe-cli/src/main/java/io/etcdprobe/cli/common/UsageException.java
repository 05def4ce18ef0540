package io.etcdprobe.cli.common;

/**
 * Signals invalid user input. The message is one line that says what is wrong and how to fix it.
 */
public final class UsageException extends Exception {

  private static final long serialVersionUID = 1L;

  public UsageException(String message) {
    super(message);
  }
}
