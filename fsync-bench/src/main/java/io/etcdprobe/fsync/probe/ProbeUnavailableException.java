package io.etcdprobe.fsync.probe;

/**
 * Signals that the probe's file is temporarily unavailable, for example because the volume is full.
 * This does not mean that the disk is faulty or the directory is wrong. The message is for the
 * user.
 */
final class ProbeUnavailableException extends Exception {

  private static final long serialVersionUID = 1L;

  private final String text;

  ProbeUnavailableException(String message) {
    super(message);
    this.text = message;
  }

  /** Returns the message for the user. */
  String text() {
    return text;
  }
}
