package io.etcdprobe.core.explain.evidence;

import static com.fasterxml.jackson.annotation.JsonProperty.Access.READ_ONLY;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.etcdprobe.core.common.text.SecretNames;
import io.etcdprobe.core.finding.Cause;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a client of etcd, such as kube-apiserver, kubeadm, k3s or Patroni, complained of in its own
 * log. It shows nothing of a member but what the client saw of it.
 *
 * @param line where it stands, from 1
 * @param address that the client could not use; null if the line names none
 * @param error in the words of Go, of Python, of the kernel, or of etcd's answer
 */
@JsonPropertyOrder({"text", "advice"})
public record ClientLogError(long line, @Nullable String address, String error) {

  private static final int LONGEST = 160;

  /** gRPC: {@code dial tcp 10.0.0.1:2379: connect: no route to host}. */
  private static final Pattern DIALLED =
      Pattern.compile("dial tcp(?: (\\S{1,200}?:\\d+))?: (?:connect: )?([^\"\\\\}]{1,200})");

  /** gRPC: {@code transport: authentication handshake failed: ...}. */
  private static final Pattern HANDSHAKE =
      Pattern.compile("transport: (authentication handshake failed[^\"\\\\}]{0,200})");

  /** Go's crypto/x509 on the server's certificate: {@code current time NOW is after END}. */
  private static final Pattern VALIDITY =
      Pattern.compile("x509: certificate has expired.{0,80}? is (after|before) ([\\w:+-]{1,30})");

  private static final String CERTIFICATE = "the server's certificate ";

  /** A client cancels its spare connection attempts, also when etcd is healthy. */
  private static final Pattern CANCELED = Pattern.compile("(operation was|context) canceled");

  /**
   * An answer: {@code rpc error: code = Unavailable desc = etcdserver: leader changed}. Programs
   * pass its second part on in many ways.
   */
  private static final Pattern ANSWERED =
      Pattern.compile(
          "(etcdserver: [^\"\\\\}]{1,200})|(?:desc = |etcd status: )(context deadline exceeded)");

  /** urllib3, as Patroni uses it: {@code HTTPSConnectionPool(host='m1', port=2379): ...}. */
  private static final Pattern POOL =
      Pattern.compile(
          "host='([^']{1,200})', port=(\\d+)\\).{0,400}?(Read timed out|timed out|Connection"
              + " refused|No route to host|Name or service not known|certificate verify failed)");

  /**
   * k3s and RKE2, whose server has another name or address than before: {@code this server is a not
   * a member of the etcd cluster. Found [m1=https://10.0.0.1:2380], expect: m1=https://...}.
   */
  private static final Pattern STRANGER =
      Pattern.compile("not a member of the etcd cluster.{1,2000}expect: ([^\\s\"\\\\]{1,200})");

  private static final String NO_MEMBER = "etcd has no member of this name and address";

  private record Rule(Pattern words, String advice) {}

  /** The first that fits holds. */
  private static final List<Rule> RULES =
      List.of(
          rule(
              "^" + NO_MEMBER,
              "k3s and RKE2 do not start in this state. Restore the server's previous name and"
                  + " address, or remove it with etcdctl member remove, empty its data directory,"
                  + " and let it join again"),
          rule(
              "^" + CERTIFICATE + "expired",
              "If the server is etcd, renew its serving certificate and restart it. With kubeadm,"
                  + " run: `kubeadm certs renew etcd-server`"),
          rule(
              "^" + CERTIFICATE,
              "Check the clocks of the client and of the host that issued the certificate:"
                  + " `timedatectl`"),
          rule(
              "^etcdserver: member not found",
              "The member that the client names was removed. To bring it back, empty its data"
                  + " directory, and add it with etcdctl member add"),
          rule("^etcdserver: mvcc: database space exceeded", Cause.QUOTA.advice("an etcd node")),
          rule(
              "^etcdserver: too many requests",
              "Over 5000 committed changes are not applied yet. Check etcd's log from that time for"
                  + " slow requests, slow fdatasyncs and a defragmentation"),
          rule(
              "^(lookup |Name or service)",
              "The name was not resolved. Look it up on the client's host (getent hosts NAME)"),
          rule(
              "handshake",
              "The port is open, but the TLS handshake fails. Compare the certificates of both"
                  + " sides, and read etcd's log from that time"),
          rule("[cC]onnection refused", "No process listens there. Read etcd's log on that host"),
          rule(
              "[nN]o route to host",
              "The host is off, or a firewall rejects the port. Try the port from the client's host"
                  + " (nc -vz), and check that etcd is running"),
          rule(
              "deadline exceeded|Read timed out",
              "The request timed out because etcd has no leader, is slow, or is not running. Read"
                  + " etcd's log from that time"),
          rule(
              "i/o timeout|^timed out",
              "The connection timed out because the host is off, or a firewall drops the packets."
                  + " Try the port from the client's host (nc -vz)"),
          rule(
              "not enough started members|unhealthy cluster",
              "A member that was added counts toward the quorum even if it is not running. Find it"
                  + " with etcdctl member list, then start or remove it"),
          rule(
              "learner",
              "etcdctl member list shows the learner. Its own log shows what it waits for"),
          rule("", "Read etcd's log from that time"));

  /** Hides the names of Secrets in the error. */
  public ClientLogError {
    error = SecretNames.hideInText(error);
  }

  private static Rule rule(String words, String advice) {
    return new Rule(Pattern.compile(words), advice);
  }

  /**
   * The complaint in a line that is not etcd's own; empty if it has none.
   *
   * @param line at most some thousand characters
   * @param number of the line, from 1
   */
  public static Optional<ClientLogError> of(String line, long number) {
    Matcher dialled = DIALLED.matcher(line);
    if (dialled.find()) {
      return CANCELED.matcher(dialled.group(2)).lookingAt()
          ? Optional.empty()
          : Optional.of(new ClientLogError(number, dialled.group(1), shortened(dialled.group(2))));
    }
    Matcher handshake = HANDSHAKE.matcher(line);
    if (handshake.find()) {
      return handshake(handshake.group(1)).map(error -> new ClientLogError(number, null, error));
    }
    Matcher pool = POOL.matcher(line);
    if (pool.find()) {
      String address = pool.group(1) + ":" + pool.group(2);
      return Optional.of(new ClientLogError(number, address, pool.group(3)));
    }
    Matcher stranger = STRANGER.matcher(line);
    if (stranger.find()) {
      return Optional.of(new ClientLogError(number, stranger.group(1), NO_MEMBER));
    }
    Matcher answered = ANSWERED.matcher(line);
    if (!answered.find()) {
      return Optional.empty();
    }
    // The line's "target" is the client's first endpoint, whichever member got the request.
    String answer = answered.group(1) == null ? answered.group(2) : answered.group(1);
    return Optional.of(new ClientLogError(number, null, shortened(answer)));
  }

  private static Optional<String> handshake(String error) {
    Matcher validity = VALIDITY.matcher(error);
    if (validity.find()) {
      String state = validity.group(1).equals("after") ? "expired at " : "is not valid until ";
      return Optional.of(CERTIFICATE + state + validity.group(2));
    }
    return CANCELED.matcher(error).find() ? Optional.empty() : Optional.of(shortened(error));
  }

  private static String shortened(String error) {
    int end = error.indexOf(". ");
    String first = (end < 0 ? error : error.substring(0, end)).strip();
    return first.length() > LONGEST ? first.substring(0, LONGEST) + "..." : first;
  }

  /** Returns whether the client could not connect, as opposed to a request that failed. */
  public boolean ofConnection() {
    return !error.startsWith("etcdserver: ") && !error.equals("context deadline exceeded");
  }

  /** For people: {@code a client could not reach 10.0.0.1:2379: no route to host}. */
  @JsonProperty(access = READ_ONLY)
  public String text() {
    if (error.equals(NO_MEMBER)) {
      return error + ": " + address;
    }
    if (error.startsWith(CERTIFICATE)) {
      return "a client's TLS handshake failed because " + error;
    }
    String where = address == null ? "etcd" : address;
    return error.startsWith("etcdserver: ")
        ? "a client got an error from " + where + ": " + error
        : "a client could not reach " + where + ": " + error;
  }

  /** What to do next, as sentences. */
  @JsonProperty(access = READ_ONLY)
  public String advice() {
    String advice =
        RULES.stream()
            .filter(rule -> rule.words.matcher(error).find())
            .map(Rule::advice)
            .findFirst()
            .orElseThrow();
    return advice + ".";
  }
}
