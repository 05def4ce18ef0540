package io.etcdprobe.core.common.text;

/**
 * A value for a step's command, such as a path or a unit, together with its origin (decision 0079).
 */
public sealed interface Argument {
  /** Returns the value, for messages and comparisons. */
  String text();

  /** Returns a part or a variant of this value, which has the same origin. */
  default Argument with(String other) {
    return this instanceof Untrusted doubtful
        ? new Untrusted(other, doubtful.reason)
        : new Trusted(other);
  }

  /**
   * A value from the user's options, the kernel, a supervisor, the Kubernetes API, or a file that
   * only root can change. {@code LayersTest} lists the classes that may create one.
   */
  record Trusted(String text) implements Argument {}

  /**
   * A value that another user can choose. A step shows a placeholder instead.
   *
   * @param reason a clause that can follow "because"
   */
  record Untrusted(String text, String reason) implements Argument {}
}
