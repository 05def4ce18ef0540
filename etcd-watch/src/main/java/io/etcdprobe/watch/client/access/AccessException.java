package io.etcdprobe.watch.client.access;

import java.nio.file.NoSuchFileException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import org.jspecify.annotations.Nullable;

/**
 * The user's settings for access to a cluster cannot be used. The message is one line with the
 * reason.
 */
public final class AccessException extends Exception {

  private static final long serialVersionUID = 1L;

  AccessException(String message) {
    this(message, null);
  }

  AccessException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  /**
   * Whether it may pass without a change of the settings: a file does not exist yet, the clock is
   * not set yet, or the certificate is about to be renewed.
   */
  boolean passes() {
    return getCause() instanceof NoSuchFileException
        || getCause() instanceof CertificateNotYetValidException
        || getCause() instanceof CertificateExpiredException;
  }
}
