package io.etcdprobe.logs.log;

import io.etcdprobe.core.member.PeerCertificate;
import io.etcdprobe.logs.log.LogRecord.Format;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A failed inbound TLS handshake. Anyone who can reach the port can cause one, and Go's error
 * quotes what the caller sent. So the error is compared with known ones from its start, and only
 * the part that matches is kept.
 *
 * @param host the caller's IP address; empty if the line has none
 * @param error the start of the error, without the caller's text; empty if it is not known
 * @param clientPort whether the line says that it was on the client port. Older versions don't say
 */
record Handshake(String host, Reason reason, String error, boolean clientPort) {

  private static final String TIME = "[\\d:.TZ+-]{1,40}";
  private static final String FROM = "rejected connection from \"";
  private static final Pattern ADDRESS = Pattern.compile("([\\d.]{7,15}|\\[[\\w:.%]{2,60}]):\\d+");
  private static final Pattern ERROR_START = Pattern.compile("[^\"]*\" \\((error \")?");

  /** Why a handshake failed. The errors are those of Go's crypto/tls and etcd's listener_tls.go. */
  enum Reason {
    /** The member could not load its own certificate, which it does for each handshake. */
    OWN_CERTIFICATE(
        "open [^\\s\"]+: (no such file or directory|permission denied)"
            + "|tls: failed to find any PEM data in \\w+ input"),
    /**
     * The caller's certificate does not list its address. Only the peer port checks that, and only
     * after the peer CA has verified the certificate, so the rest of the error is no stranger's.
     */
    ADDRESS_NOT_LISTED(
        "tls: '[\\w:.%]+' does not match any of DNSNames .*|x509: certificate is valid for .*"),
    /** One side rejected the other's certificate, or the caller did not use TLS. */
    REJECTED(
        "tls: failed to verify (client('s)? )?certificate: x509: (certificate has expired or is not"
            + " yet valid(: current time %1$s is (before|after) %1$s)?".formatted(TIME)
            + "|certificate signed by unknown authority|certificate specifies an incompatible key"
            + " usage)"
            + "|remote error: tls: (bad|expired|unknown|unsupported) certificate( authority)?"
            + "|tls: first record does not look like a TLS handshake"),
    /** The caller closed the connection, as a port check does. */
    CLOSED("EOF$"),
    /** The caller was etcd-probe. That is known from the server name, so no error matches. */
    OWN_REQUEST("(?!)"),
    /** Any other error. */
    OTHER("(tls: client didn't provide a certificate)?");

    private final Pattern start;

    Reason(String start) {
      this.start = Pattern.compile(start);
    }
  }

  /** Parses a line with the message "rejected connection". */
  static Handshake of(LogRecord record) {
    boolean zap = record.format() == Format.ZAP;
    String rest =
        record.message().startsWith(FROM) ? record.message().substring(FROM.length()) : "";
    Matcher address = ADDRESS.matcher(zap ? record.field("remote-addr") : rest);
    String host = address.lookingAt() ? address.group(1) : "";
    boolean clientPort = zap && record.message().endsWith(" on client endpoint");
    String serverName = PeerCertificate.PROBE_SERVER_NAME;
    if (zap
        ? record.field("server-name").equals(serverName)
        : rest.contains("\", ServerName \"" + serverName + "\"")) {
      return new Handshake(host, Reason.OWN_REQUEST, "", clientPort);
    }
    String error = LogRecord.plain(zap ? record.field("error") : textError(rest));
    for (Reason reason : Reason.values()) {
      Matcher start = reason.start.matcher(error);
      if (start.lookingAt()) {
        return new Handshake(host, reason, start.group(), clientPort);
      }
    }
    throw new IllegalStateException("the last reason matches any error");
  }

  /** Returns the error in {@code ADDRESS" (error "ERROR", ...}. etcd 3.2 has no quotes. */
  private static String textError(String rest) {
    Matcher start = ERROR_START.matcher(rest);
    if (!start.lookingAt()) {
      return "";
    }
    return start.group(1) == null
        ? rest.substring(start.end()).replace('"', '\'')
        : JsonText.string(rest, start.end());
  }

  /** Describes the line with nothing that the caller wrote. */
  String text() {
    return "rejected connection"
        + (host.isEmpty() ? "" : " from " + host)
        + (error.isEmpty() ? "" : ": " + error);
  }

  /** Returns whether a caller on this host had a certificate that is not for clients. */
  boolean localWithWrongUsage() {
    return (host.startsWith("127.") || host.equals("[::1]")) && error.endsWith(" key usage");
  }

  /** Returns whether the line is known to need no action. */
  boolean harmless() {
    return reason == Reason.CLOSED || reason == Reason.OWN_REQUEST;
  }

  /** Explains the line, if it did not come from a member. */
  String meaning() {
    return switch (reason) {
      case CLOSED -> "A port check closed the connection before the handshake ended.";
      case OWN_REQUEST -> "etcd-probe read the certificate of the peer port.";
      default -> "If that caller is one of your clients, fix its TLS settings.";
    };
  }
}
