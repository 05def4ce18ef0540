package io.etcdprobe.core.incident.event;

import java.util.regex.Pattern;

/** What the error text of a log line can say. The words are those of etcd and Go. */
public enum ErrorSign {
  /** The line is about an alarm, which every member logs. */
  ALARM("alarm"),
  /** A membership change was rejected (etcdserver/server.go, in all versions). */
  CHANGE_INVALID("^Validation on configuration change failed"),
  /** The line is about adding a member. */
  ADDITION("\\badd(ing)?\\b"),
  /** The line is about removing a member. */
  REMOVAL("\\bremov(e|ing)\\b"),
  /** The line is about promoting a learner. */
  PROMOTION("\\bpromot(e|ing)\\b"),
  /** The file system is mounted read-only (EROFS). */
  READ_ONLY("read-only file system"),
  /** A certificate has expired or is not yet valid. Go has one message for both. */
  OUTSIDE_VALIDITY("expired"),
  /** The present is before the start of a certificate. */
  NOT_YET_VALID(" is before "),
  /** The member could not load its own certificate or key. */
  OWN_CERTIFICATE_UNREADABLE(
      "\\.(pem|crt|key): (no such file|permission denied)|failed to find any PEM data"),
  /** The other side ended the TLS handshake. */
  REJECTED_BY_PEER("remote error"),
  /** The host accepted a connection, but its process did not respond. */
  HANDSHAKE_TIMEOUT("^TLS handshake timeout$"),
  /** The other side closed the connection in an orderly way. */
  CLEAN_CLOSE("^EOF$"),
  /** The connection ended within a message. */
  ABRUPT_CLOSE("^unexpected"),
  /** There is no route to the network (ENETUNREACH). */
  NO_ROUTE("^network is unreachable$"),
  /** The other host acknowledges nothing. Its kernel would, even if its etcd did not run. */
  HOST_SILENT("^(no route to host|connection timed out)$"),
  /** The lookup of a name failed, so no connection was tried. */
  LOOKUP("^lookup "),
  /** A DNS server responded that it does not know a name. */
  NO_SUCH_HOST("no such host"),
  /** A client asked for a revision that the member does not have yet. */
  FUTURE_REVISION("future revision");

  private final Pattern words;

  ErrorSign(String words) {
    this.words = Pattern.compile(words);
  }

  /** Returns whether an error text says this. */
  public boolean isIn(String error) {
    return words.matcher(error).find();
  }
}
