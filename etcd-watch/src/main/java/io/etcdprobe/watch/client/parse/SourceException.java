package io.etcdprobe.watch.client.parse;

import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadError.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Signals that data could not be read from a member. The exception has a kind, which tells the
 * calling code what type of failure it was. The message explains the failure to the user in one
 * line, with a fix if one is known.
 */
public final class SourceException extends Exception {

  private static final long serialVersionUID = 1L;

  private final Kind kind;
  private final String request;
  private final String reason;

  public SourceException(Kind kind, String message) {
    this(kind, message, null);
  }

  public SourceException(Kind kind, String message, @Nullable Throwable cause) {
    this(new ReadError(kind, message), cause);
  }

  private SourceException(ReadError error, @Nullable Throwable cause) {
    super(error.text(), cause);
    this.kind = error.kind();
    this.request = error.request();
    this.reason = error.reason();
  }

  /** Returns the same failure with a message that starts with this URL, and with no other. */
  public SourceException at(String url) {
    return new SourceException(new ReadError(kind, url, reason), getCause());
  }

  /** Returns the kind of failure. */
  public Kind kind() {
    return kind;
  }

  /**
   * Converts this exception to a {@link ReadError}. A member that does not respond is a normal
   * result of a measurement, so callers handle it as a value.
   */
  public ReadError error() {
    return new ReadError(kind, request, reason);
  }
}
