package io.etcdprobe.core.explain.evidence;

import io.etcdprobe.core.common.text.SecretNames;

/**
 * An error in a line of etcd that is no part of an incident.
 *
 * @param line where it stands, from 1
 * @param text in etcd's words, shortened
 */
public record LoggedError(long line, String text) {

  /** Hides the names of Secrets in the text. */
  public LoggedError {
    text = SecretNames.hideInText(text);
  }
}
