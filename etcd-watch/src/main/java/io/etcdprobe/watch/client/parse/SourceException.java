package io.etcdprobe.watch.client.parse;

import io.etcdprobe.core.watch.member.ReadError;
import io.etcdprobe.core.watch.member.ReadError.Kind;
import org.jspecify.annotations.Nullable;

/**
 * A member's source gave no reading. The kind is the reason for the program. The message has it for
 * the user in one line, with the remedy if that is known.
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

  /** The kind of the failure. */
  public Kind kind() {
    return kind;
  }

  /** The failure as data of a measurement: a member that does not answer is a result. */
  public ReadError error() {
    return new ReadError(kind, String.valueOf(getMessage()));
  }
}
