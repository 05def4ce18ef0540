package io.etcdprobe.core.incident.evidence;

import static com.fasterxml.jackson.annotation.JsonProperty.Access.READ_ONLY;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.SecretNames;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where.Role;
import io.etcdprobe.core.finding.Cause;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An error from the log of an etcd client, such as kube-apiserver, kubeadm, k3s or Patroni. It
 * shows only the client's view of a member.
 *
 * @param line the line number, from 1
 * @param address the address that the client could not use; null if the line has none
 * @param error the error text from Go, Python, the kernel or etcd's response
 */
@JsonPropertyOrder({"text", "advice"})
public record ClientLogError(long line, @Nullable String address, String error) {

  private static final int LONGEST = 160;

  /** Matches etcd's client port, and those of its local test cluster, but not as a source port. */
  private static final Pattern PORT = Pattern.compile("(?::|port=)[123]?2379\\b(?!->)");

  /**
   * Matches a gRPC dial error, such as {@code dial tcp 10.0.0.1:2379: connect: no route to host}.
   */
  private static final Pattern DIALLED =
      Pattern.compile("dial tcp(?: (\\S{1,200}?:\\d+))?: (?:connect: )?([^\"\\\\}]{1,200})");

  /** Matches a gRPC TLS error, such as {@code transport: authentication handshake failed: ...}. */
  private static final Pattern HANDSHAKE =
      Pattern.compile("transport: (authentication handshake failed[^\"\\\\}]{0,200})");

  /**
   * Matches Go's crypto/x509 error for a server certificate outside its validity period, such as
   * {@code current time NOW is after END}.
   */
  private static final Pattern VALIDITY =
      Pattern.compile("x509: certificate has expired.{0,80}? is (after|before) ([\\w:+-]{1,30})");

  /** Matches the error of a connection attempt that the client itself canceled or closed. */
  private static final Pattern CANCELED =
      Pattern.compile(
          "(?:transport: |dial tcp|error reading server preface)[^\"\\\\}]{0,400}?"
              + "(?:(?:operation was|context) canceled|use of closed network connection)");

  /**
   * Matches an error response, such as {@code rpc error: code = Unavailable desc = etcdserver:
   * leader changed}. Programs wrap the description in many different ways.
   */
  private static final Pattern ERROR_RESPONSE =
      Pattern.compile(
          "(etcdserver: [^\"\\\\}]{1,200})|(?:desc = |etcd status: )(context deadline exceeded)");

  /**
   * Matches an error from urllib3, which Patroni uses, such as {@code
   * HTTPSConnectionPool(host='m1', port=2379): ...}.
   */
  private static final Pattern POOL =
      Pattern.compile(
          "host='([^']{1,200})', port=(\\d+)\\).{0,400}?(Read timed out|timed out|Connection"
              + " refused|No route to host|Name or service not known|certificate verify failed)");

  /**
   * Matches the error that k3s and RKE2 log after a server's name or address changes: {@code this
   * server is a not a member of the etcd cluster. Found [m1=https://10.0.0.1:2380], expect:
   * m1=https://...}.
   */
  private static final Pattern NOT_A_MEMBER_ERROR =
      Pattern.compile("not a member of the etcd cluster.{1,2000}expect: ([^\\s\"\\\\]{1,200})");

  private static final String NO_MEMBER = "not a member of the etcd cluster";

  private record Rule(Pattern words, List<Step> advice) {}

  /** The advice for each error. The first matching rule applies. */
  private static final List<Rule> RULES =
      List.of(
          rule(
              "^" + NO_MEMBER,
              Step.of(
                  "k3s and RKE2 do not start in this state. Restore the server's previous name and"
                      + " address, or remove it with etcdctl member remove, empty its data"
                      + " directory, and let it join again.")),
          rule(
              "^x509: .* is after ",
              Step.renewCertificates("If the server is etcd, renew its serving certificate.", null)
                  .on(Role.THAT_MEMBER)),
          rule(
              "^x509: .* is before ",
              Step.run(
                  "Check the clocks of the client and of the host that issued the certificate",
                  HostCommand.TIME_STATUS)),
          rule(
              "^etcdserver: member not found",
              Step.of(
                  "The member that the client names was removed. To bring it back, follow \"Add a"
                      + " member\" in docs/runbook.md.")),
          new Rule(
              Pattern.compile("^etcdserver: mvcc: database space exceeded"),
              Cause.QUOTA.advice(Role.ETCD_NODE)),
          rule(
              "^etcdserver: too many requests",
              Step.of(
                  "Over 5000 committed changes are not applied yet. Check etcd's log from that time"
                      + " for slow requests, slow fdatasyncs and a defragmentation.")),
          rule(
              "^(lookup |Name or service)",
              Step.of(
                  "The name was not resolved. Look it up on the client's host (getent hosts"
                      + " NAME).")),
          rule(
              "handshake",
              Step.of(
                  "The port is open, but the TLS handshake fails. Compare the certificates of both"
                      + " sides, and read etcd's log from that time.")),
          rule(
              "[cC]onnection refused",
              Step.of("No process listens there. Read etcd's log on that host.")),
          rule(
              "[nN]o route to host",
              Step.of(
                  "The host is off, or a firewall rejects the port. Try the port from the client's"
                      + " host, and check that etcd is running.")),
          rule(
              "deadline exceeded|Read timed out",
              Step.of(
                  "The request timed out because etcd has no leader, is slow, or is not running."
                      + " Read etcd's log from that time.")),
          rule(
              "i/o timeout|^timed out",
              Step.of(
                  "The connection timed out because the host is off, or a firewall drops the"
                      + " packets. Try the port from the client's host.")),
          rule(
              "not enough started members|unhealthy cluster",
              Step.of(
                  "A member that was added counts toward the quorum even if it is not running. Find"
                      + " it with etcdctl member list, then start or remove it.")),
          rule(
              "learner",
              Step.of(
                  "etcdctl member list shows the learner. Its own log shows what it waits for.")),
          rule("", Step.of("Read etcd's log from that time.")));

  /** Hides the names of Secrets in the error. */
  public ClientLogError {
    error = SecretNames.hideInText(error);
  }

  private static Rule rule(String words, Step advice) {
    return new Rule(Pattern.compile(words), List.of(advice));
  }

  /**
   * Parses a log line that does not come from etcd itself. Returns empty if it contains no client
   * error.
   *
   * @param text the line, at most a few thousand characters
   * @param number the line number, from 1
   */
  public static Optional<ClientLogError> of(String text, long number) {
    String line = withoutCanceled(text);
    Matcher dialled = DIALLED.matcher(line);
    if (dialled.find()) {
      return Optional.of(new ClientLogError(number, dialled.group(1), shortened(dialled.group(2))));
    }
    Matcher handshake = HANDSHAKE.matcher(line);
    if (handshake.find()) {
      return Optional.of(new ClientLogError(number, null, handshake(handshake.group(1))));
    }
    Matcher pool = POOL.matcher(line);
    if (pool.find()) {
      String address = pool.group(1) + ":" + pool.group(2);
      return Optional.of(new ClientLogError(number, address, pool.group(3)));
    }
    Matcher stranger = NOT_A_MEMBER_ERROR.matcher(line);
    if (stranger.find()) {
      return Optional.of(new ClientLogError(number, stranger.group(1), NO_MEMBER));
    }
    Matcher answered = ERROR_RESPONSE.matcher(line);
    if (!answered.find()) {
      return Optional.empty();
    }
    // Ignore the "target" field of the log line. It always shows the client's first endpoint, even
    // if another member got the request.
    String answer = answered.group(1) == null ? answered.group(2) : answered.group(1);
    return Optional.of(new ClientLogError(number, null, shortened(answer)));
  }

  /** Returns whether a line has the address of an etcd member, as a client writes it. */
  public static boolean namesEndpoint(String line) {
    return (line.contains("2379") && PORT.matcher(line).find())
        || line.contains("etcd-endpoints://");
  }

  /**
   * Returns a line without the connection attempts that its client gave up by itself. gRPC cancels
   * spare attempts to a healthy etcd at any stage, and logs each as a failure.
   */
  public static String withoutCanceled(String line) {
    return line.contains(" canceled") || line.contains("use of closed")
        ? CANCELED.matcher(line).replaceAll("")
        : line;
  }

  private static String handshake(String error) {
    Matcher validity = VALIDITY.matcher(error);
    return validity.find() ? validity.group() : shortened(error);
  }

  private static String shortened(String error) {
    int end = error.indexOf(". ");
    String first = (end < 0 ? error : error.substring(0, end)).strip();
    return first.length() > LONGEST ? first.substring(0, LONGEST) + "..." : first;
  }

  /**
   * Returns true if the client could not connect, and false if it connected but its request failed.
   */
  public boolean ofConnection() {
    return !error.startsWith("etcdserver: ") && !error.equals("context deadline exceeded");
  }

  /**
   * Describes the error, such as {@code a client could not reach 10.0.0.1:2379: no route to host}.
   */
  @JsonProperty(access = READ_ONLY)
  public String text() {
    if (error.equals(NO_MEMBER)) {
      return "etcd has no member of this name and address: " + address;
    }
    Matcher validity = VALIDITY.matcher(error);
    if (validity.matches()) {
      return "a client's TLS handshake failed because the server's certificate "
          + (validity.group(1).equals("after") ? "expired at " : "is not valid until ")
          + validity.group(2);
    }
    String where = address == null ? "etcd" : address;
    return error.startsWith("etcdserver: ")
        ? "a client got an error from " + where + ": " + error
        : "a client could not reach " + where + ": " + error;
  }

  /** Returns the recommended next steps. */
  @JsonProperty(access = READ_ONLY)
  public List<Step> advice() {
    return RULES.stream()
        .filter(rule -> rule.words.matcher(error).find())
        .map(Rule::advice)
        .findFirst()
        .orElseThrow();
  }
}
