package io.etcdprobe.core.common.json;

/** A JSON value does not fit its type. The message has its place in the document. */
public final class MismatchException extends Exception {

  private static final long serialVersionUID = 1L;

  private static final String UNKNOWN = ", which this version does not know";

  private final String before;
  private final String path;
  private final String after;

  private MismatchException(String before, String path, String after) {
    this.before = before;
    this.path = path;
    this.after = after;
  }

  @Override
  public String getMessage() {
    return before + (path.isEmpty() ? "it" : path) + after;
  }

  /** The place comes first in the message. */
  static MismatchException at(String after) {
    return new MismatchException("", "", after);
  }

  /** A later version may know the constant. */
  static MismatchException unknown(String key) {
    return new MismatchException("", "", " is '" + key + "'" + UNKNOWN);
  }

  /** Whether the document has a constant that only a later version may know. */
  public boolean isOfLaterVersion() {
    return after.endsWith(UNKNOWN);
  }

  /** A type refuses the values that its JSON has. */
  static MismatchException impossible(RuntimeException refused) {
    return new MismatchException("it has an impossible value: ", "", ": " + refused.getMessage());
  }

  static MismatchException columns() {
    return new MismatchException("the columns of its ", "", " have different lengths");
  }

  static MismatchException kind() {
    return at(" has a value of another kind than it should");
  }

  /** The same, seen from the object or the array around the value. */
  MismatchException in(String name) {
    String inner = path.isEmpty() || path.startsWith("[") ? path : "." + path;
    return new MismatchException(before, name + inner, after);
  }
}
