package io.etcdprobe.watch.kubernetes;

import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.text.Step;
import java.util.List;

/**
 * Signals that kubectl failed. It is unchecked, because a tunnel can break at any point of a
 * command. The message is one line that says what to do, unless there is {@link #help}.
 */
public final class KubernetesException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** What has failed. */
  enum Kind {
    /** The API server is down or out of reach. */
    API_SERVER,
    /** The API server cannot reach a pod's node. */
    NODE,
    /** The user lacks a permission. */
    FORBIDDEN,
    /** Anything else. */
    OTHER
  }

  private final Kind kind;
  private final transient List<Step> help;

  KubernetesException(String message) {
    this(message, List.of());
  }

  KubernetesException(Kind kind, String message) {
    super(OneLine.of(message));
    this.kind = kind;
    help = List.of();
  }

  KubernetesException(String message, List<Step> help) {
    super(OneLine.of(message));
    kind = Kind.OTHER;
    this.help = List.copyOf(help);
  }

  Kind kind() {
    return kind;
  }

  boolean apiServerDown() {
    return kind == Kind.API_SERVER;
  }

  /** Returns the steps to print after the message, with the addresses and commands to try. */
  public List<Step> help() {
    return help;
  }
}
