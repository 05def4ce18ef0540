package io.etcdprobe.cli.settings;

/**
 * Wraps a password so that it never appears in a message, table or log.
 *
 * @param text the password itself
 */
public record Password(String text) {

  /** Returns a placeholder that hides the password. */
  @Override
  public String toString() {
    return "Password[...]";
  }
}
