package io.etcdprobe.watch.peer;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.member.ReadError;
import java.util.List;

/** Why a peer's view is missing. */
enum Missing {
  NOT_LISTENING(
      "is not running, is older than 0.2.0, or does not listen on that address",
      "Start or upgrade the sidecar on %. If it is running, its log says where it shares its"
          + " view."),
  BLOCKED("timed out", "Open TCP port PORT on % for the other members' nodes."),
  UNKNOWN_HOST("has a name that does not resolve", "Check DNS for the peer URL of %."),
  HANGS("does not respond in time", "Check the load of %, and the log of its sidecar."),
  STUCK("has no current report", "Check the log of the sidecar on %."),
  TOO_MUCH("sends too much", "Check which program has port PORT on %."),
  OTHER_VERSION(
      "has another version, or is another program",
      "Run the same version of etcd-probe on % as on the other nodes."),
  OTHER_MEMBER(
      "watches another member or cluster",
      "Give the sidecars of each cluster their own port, the same on all nodes."),
  TLS(
      "closed the connection, or failed the TLS handshake",
      "Give each sidecar etcd's CA (cacert), and a valid client certificate from that CA."),
  UNKNOWN_SOURCE(
      "does not know our address",
      "Without TLS, % shares its view only with the addresses in the member list. Use TLS for etcd,"
          + " or remove the NAT between the nodes.");

  /** A failed attempt to fetch a view. */
  static final class ViewException extends Exception {
    private static final long serialVersionUID = 1L;

    private final Missing reason;

    ViewException(Missing reason) {
      super(reason.text, null, false, false);
      this.reason = reason;
    }

    Missing reason() {
      return reason;
    }
  }

  private final String text;
  private final String step;

  Missing(String text, String step) {
    this.text = text;
    this.step = step;
  }

  static Missing of(ReadError.Kind kind) {
    return switch (kind) {
      case REFUSED -> NOT_LISTENING;
      case NO_CONNECTION, NO_ROUTE -> BLOCKED;
      case UNRESOLVABLE -> UNKNOWN_HOST;
      case TIMEOUT -> HANGS;
      case TOO_LARGE -> TOO_MUCH;
      case TLS, OTHER -> TLS;
      default -> OTHER_VERSION;
    };
  }

  /** Returns the words that follow "its sidecar at ADDRESS". */
  String text() {
    return text;
  }

  /**
   * Returns what to do.
   *
   * @param reachable whether the member responds. If not, its node explains a timeout
   */
  List<Step> steps(String member, int port, boolean reachable) {
    String wanted =
        reachable || (this != BLOCKED && this != HANGS)
            ? step
            : "Check that the node of % is up, and that its TCP port PORT is open.";
    return Cause.forMember(
        List.of(Step.of(wanted.replace("PORT", Integer.toString(port)))), Step.name(member));
  }
}
