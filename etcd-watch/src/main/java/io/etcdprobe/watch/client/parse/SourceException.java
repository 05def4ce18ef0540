package io.etcdprobe.watch.client.parse;

import io.etcdprobe.core.watch.member.ReadError;
import io.etcdprobe.core.watch.member.ReadError.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Signals that data could not be read from a member. The kind classifies the failure for the
 * program. The message explains it to the user in one line, with a fix if one is known.
 */
public final class SourceException extends Exception {

  private static final long serialVersionUID = 1L;

  private final Kind kind;

  public SourceException(Kind kind, String message) {
    this(kind, message, null);
  }

  public SourceException(Kind kind, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  /** Returns the kind of failure. */
  public Kind kind() {
    return kind;
  }

  /**
   * Converts this exception to an error value, because an unresponsive member is a valid
   * measurement result.
   */
  public ReadError error() {
    return new ReadError(kind, String.valueOf(getMessage()));
  }
}
