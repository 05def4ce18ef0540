package io.etcdprobe.core.incident.evidence;

import io.etcdprobe.core.common.text.SecretNames;

/**
 * An error in etcd's log that is not part of any incident.
 *
 * @param line the line number, from 1
 * @param text etcd's error message, shortened
 */
public record LoggedError(long line, String text) {

  /** Hides the names of Secrets in the text. */
  public LoggedError {
    text = SecretNames.hideInText(text);
  }
}
