package io.etcdprobe.export.server;

import java.util.List;

/**
 * The listener cannot start with the user's settings. {@link #faults} has one line for each
 * problem; the message is the first of them. {@link #passes} is true if waiting may help.
 */
public final class ListenException extends Exception {

  private static final long serialVersionUID = 1L;

  private final transient List<String> faults;
  private final boolean passes;

  ListenException(String message, boolean passes, Throwable cause) {
    super(message, cause);
    this.faults = List.of(message);
    this.passes = passes;
  }

  /**
   * @param faults at least one
   */
  ListenException(List<String> faults, boolean passes) {
    super(faults.getFirst());
    this.faults = List.copyOf(faults);
    this.passes = passes;
  }

  /**
   * Whether all problems may pass without a change of the settings: an address that this machine
   * does not have yet, a name that does not resolve yet, a file that does not exist yet.
   */
  public boolean passes() {
    return passes;
  }

  /** All problems, a line each; never empty. */
  public List<String> faults() {
    return faults;
  }
}
