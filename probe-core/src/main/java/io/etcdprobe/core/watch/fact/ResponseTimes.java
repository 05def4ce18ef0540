package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the recent requests to a member over all connections, with their response delays. */
final class ResponseTimes {

  /**
   * The connection that carries a request. A lost packet delays all requests on the same
   * connection.
   */
  enum Connection {
    RAFT,
    METRICS,
    GRPC
  }

  /**
   * One request and its outcome.
   *
   * @param direct whether the response needs neither the disk nor a quorum
   * @param lateNanos how much longer the request took than the fastest one of its kind
   */
  record Request(
      Connection connection,
      boolean direct,
      long startNanos,
      long endNanos,
      End end,
      long lateNanos) {}

  /** The outcome of a request. */
  enum End {
    /** The process responded, possibly with an error. */
    ANSWERED,
    /** The request timed out. */
    SILENT,
    /** The process was not running, or the connection broke. */
    GONE
  }

  private ResponseTimes() {}

  /** Returns all requests to a member, sorted by end time. */
  static List<Request> of(MemberWindow member) {
    List<Request> requests = direct(member);
    // Status needs no quorum, but it waits for a running database commit.
    add(member.status(), Connection.GRPC, false, requests);
    add(member.canary().serializable(), Connection.GRPC, false, requests);
    add(member.canary().linearizable(), Connection.GRPC, false, requests);
    add(member.canary().puts(), Connection.GRPC, false, requests);

    requests.sort(
        Comparator.comparingLong(Request::endNanos).thenComparingLong(Request::startNanos));
    return requests;
  }

  /** Returns the requests that need neither the disk nor a quorum, in any order. */
  static List<Request> direct(MemberWindow member) {
    List<Request> requests = new ArrayList<>();
    if (member.live()) {
      add(member.raft(), Connection.RAFT, true, requests);
    }
    add(member.metrics(), Connection.METRICS, true, requests);
    return requests;
  }

  private static <T> void add(
      List<ReadResult<T>> outcomes, Connection connection, boolean direct, List<Request> requests) {
    long best = Lookback.fastest(outcomes).orElse(Long.MAX_VALUE);
    int answers = 0;
    for (ReadResult<T> outcome : outcomes) {
      answers += outcome.ok() ? 1 : 0;
      boolean settled = answers > Thresholds.WARM_UP_RESPONSES;
      requests.add(
          new Request(
              connection,
              direct,
              outcome.startNanos(),
              outcome.endNanos(),
              end(outcome.error()),
              settled && outcome.nanos() > best ? outcome.nanos() - best : 0));
    }
  }

  private static End end(@Nullable ReadError error) {
    if (error == null) {
      return End.ANSWERED;
    }
    return switch (error.kind()) {
      case TIMEOUT -> End.SILENT;
      case REFUSED, NO_ROUTE, NO_CONNECTION, UNRESOLVABLE, TLS, OTHER -> End.GONE;
      case UNAUTHENTICATED,
          FORBIDDEN,
          NOT_ETCD,
          GARBAGE,
          TOO_LARGE,
          UNAVAILABLE,
          NO_SPACE,
          CORRUPT ->
          End.ANSWERED;
    };
  }

  /** Returns the number of distinct connections that the requests used. */
  static int connections(List<Request> requests) {
    Set<Connection> connections = EnumSet.noneOf(Connection.class);
    requests.forEach(request -> connections.add(request.connection));
    return connections.size();
  }

  /**
   * Returns whether any direct request took at least {@code nanos}. A direct request needs neither
   * the disk nor a quorum. This is a cheap first check before the full analysis.
   */
  static boolean anyLate(MemberWindow member, long nanos) {
    return (member.live() && anyLate(member.raft(), nanos)) || anyLate(member.metrics(), nanos);
  }

  private static <T> boolean anyLate(List<ReadResult<T>> results, long nanos) {
    return results.stream().anyMatch(result -> result.nanos() >= nanos);
  }
}
