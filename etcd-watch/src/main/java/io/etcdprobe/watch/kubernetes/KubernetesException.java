package io.etcdprobe.watch.kubernetes;

import io.etcdprobe.core.common.text.OneLine;

/**
 * Signals that kubectl failed. It is unchecked, because a tunnel can break at any point of a
 * command. The message is one line that says what to do.
 */
public final class KubernetesException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  KubernetesException(String message) {
    super(OneLine.of(message));
  }
}
