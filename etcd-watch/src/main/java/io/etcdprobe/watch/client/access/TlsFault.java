package io.etcdprobe.watch.client.access;

import io.etcdprobe.core.common.text.OneLine;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * Turns a failed TLS handshake into an error message for the user. Some causes are recognized by
 * their exception type, and others by the text of the JDK's message (sun.security.ssl). An unknown
 * message is passed on to the user.
 */
public final class TlsFault {

  private TlsFault() {}

  /**
   * Returns a one-line explanation of a failed handshake.
   *
   * @param host the name that the certificate should contain
   * @param causes the exception chain, outermost first
   */
  public static String explain(String host, List<Throwable> causes) {
    if (any(causes, CertificateExpiredException.class)) {
      return "the server's certificate has expired. Renew it, or fix this host's clock";
    }
    if (any(causes, CertificateNotYetValidException.class)) {
      return "the server's certificate is not valid yet. Check the clocks of this host and of the"
          + " issuer";
    }
    if (mentions(causes, "subject alternative") || mentions(causes, "no name matching")) {
      return "the server's certificate is not valid for "
          + host
          + ". Connect to a name or address that it lists";
    }
    if (any(causes, CertPathBuilderException.class)
        || any(causes, CertPathValidatorException.class)) {
      return "the server's certificate is signed by an unknown CA. Pass the CA with --cacert";
    }
    if (mentions(causes, "unrecognized ssl message")) {
      return "this port does not use TLS. Use http:// instead of https://";
    }
    return alert(causes);
  }

  /** Returns an error message for a handshake that the server aborted. */
  private static String alert(List<Throwable> causes) {
    if (mentions(causes, "received fatal alert")) {
      if (mentions(causes, "protocol_version")) {
        return "the server and etcd-probe have no TLS version in common";
      }
      if (mentions(causes, "certificate") || mentions(causes, "unknown_ca")) {
        return "the server requires a client certificate from its trusted CA. Pass one with --cert"
            + " and --key";
      }
      if (mentions(causes, "handshake_failure")) {
        return "the server rejected the TLS handshake. It requires a client certificate (--cert and"
            + " --key), or ciphers that etcd-probe lacks";
      }
    }
    if (mentions(causes, "broken pipe")
        || mentions(causes, "connection reset")
        || mentions(causes, "terminated the handshake")
        || mentions(causes, "received no bytes")) {
      // The member closed the connection while the probe was still writing, so the probe never
      // received the TLS alert with the reason.
      return "the server aborted the TLS handshake ("
          + reason(causes)
          + "). Check the client certificate (--cert and --key)";
    }
    return "the TLS handshake failed (" + reason(causes) + ")";
  }

  private static boolean any(List<Throwable> causes, Class<? extends Throwable> type) {
    return causes.stream().anyMatch(type::isInstance);
  }

  private static boolean mentions(List<Throwable> causes, String text) {
    return causes.stream()
        .anyMatch(cause -> message(cause).toLowerCase(Locale.ROOT).contains(text));
  }

  private static String reason(List<Throwable> causes) {
    return causes.stream()
        .map(TlsFault::message)
        .filter(message -> !message.isBlank())
        .reduce((outer, inner) -> inner)
        .map(OneLine::brief)
        .orElse("no reason given");
  }

  private static String message(Throwable cause) {
    return Objects.requireNonNullElse(cause.getMessage(), "");
  }
}
