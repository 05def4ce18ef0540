package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.finding.UnwatchedMember;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.StatusReading;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Detects endpoints that do not lead to a single member of the watched cluster. Such an endpoint
 * belongs to another cluster, a proxy or a load balancer.
 *
 * <p>etcd's own gRPC proxy is recognized because it lists itself as a member without an ID
 * (server/proxy/grpcproxy/cluster.go, MemberList). A load balancer is recognized because the
 * responses come from different members over time.
 */
final class ProxyDetector {

  private static final String NO_ID = "0";

  private ProxyDetector() {}

  /** Holds the time of a response and the ID of the member that sent it. */
  private record Response(long nanos, String id) {}

  /**
   * Returns the most common cluster ID in the endpoints' latest statuses, or an empty string if it
   * is unknown. If two IDs are equally common, prefers the cluster where more endpoints currently
   * respond.
   */
  static String cluster(Collection<WatchedMember> members) {
    Map<String, Integer> endpoints = new LinkedHashMap<>();
    for (WatchedMember member : members) {
      StatusReading status = member.status.last();
      if (status != null) {
        int weight = 2 * members.size() + (member.status.answers() ? 1 : 0);
        endpoints.merge(status.clusterId(), weight, Integer::sum);
      }
    }
    String most = "";
    for (Map.Entry<String, Integer> cluster : endpoints.entrySet()) {
      most = cluster.getValue() > endpoints.getOrDefault(most, 0) ? cluster.getKey() : most;
    }
    return most;
  }

  /**
   * Checks whether an endpoint leads to exactly one member of the watched cluster, and returns null
   * if it appears to. Otherwise, returns the reason for not watching the endpoint: it is a proxy or
   * load balancer, or it belongs to another cluster.
   *
   * @param cluster the ID of the watched cluster
   */
  static @Nullable UnwatchedMember of(WatchedMember member, String cluster) {
    StatusReading status = member.status.last();
    if (member.alone || member.twin || (status != null && !status.clusterId().equals(cluster))) {
      return unwatched(
          member,
          UnwatchedMember.Kind.OTHER_CLUSTER,
          "this member belongs to another cluster. Watch each cluster separately");
    }
    String reason = reason(member);
    return reason == null ? null : unwatched(member, UnwatchedMember.Kind.PROXY, reason);
  }

  private static UnwatchedMember unwatched(
      WatchedMember member, UnwatchedMember.Kind kind, String reason) {
    return new UnwatchedMember(member.endpoint.toString(), "", false, kind, reason);
  }

  private static @Nullable String reason(WatchedMember member) {
    for (ReadResult<List<MemberInfo>> outcome : member.members.all()) {
      if (outcome.answer() != null && ofProxy(outcome.answer())) {
        return "this is a gRPC proxy, which hides the members. Use the members' own client URLs";
      }
    }
    return hasSeveralIds(member) && alternates(responses(member))
        ? "several members respond here in turn, as behind a load balancer. Use the members' own"
            + " client URLs"
        : null;
  }

  /**
   * Returns whether the member list comes from a gRPC proxy, which lists itself instead of the
   * members.
   */
  static boolean ofProxy(List<MemberInfo> listed) {
    for (MemberInfo member : listed) {
      if (member.id().equals(NO_ID)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether the endpoint may have responded with several member IDs. This is a cheap first
   * check. It usually returns false, and then the caller does not have to sort the responses.
   */
  private static boolean hasSeveralIds(WatchedMember member) {
    StatusReading last = member.status.last();
    return last == null
        || hasOtherId(member.status.all(), StatusReading::memberId, last.memberId())
        || hasOtherId(member.raft.all(), RaftReading::memberId, last.memberId());
  }

  private static <T> boolean hasOtherId(
      List<ReadResult<T>> results, Function<T, String> idOf, String id) {
    for (ReadResult<T> result : results) {
      T response = result.answer();
      if (response != null && !idOf.apply(response).equals(id)) {
        return true;
      }
    }
    return false;
  }

  private static List<Response> responses(WatchedMember member) {
    List<Response> responses = new ArrayList<>();
    for (ReadResult<StatusReading> outcome : member.status.all()) {
      if (outcome.answer() != null) {
        responses.add(new Response(outcome.endNanos(), outcome.answer().memberId()));
      }
    }
    for (ReadResult<RaftReading> outcome : member.raft.all()) {
      if (outcome.answer() != null) {
        responses.add(new Response(outcome.endNanos(), outcome.answer().memberId()));
      }
    }
    responses.sort(Comparator.comparingLong(Response::nanos));
    return responses;
  }

  /**
   * Returns whether the responses switch from one member ID to another and back, as they do behind
   * a load balancer. This never happens when a member is simply replaced.
   */
  private static boolean alternates(List<Response> responses) {
    Set<String> gone = new HashSet<>();
    String last = "";
    for (Response response : responses) {
      if (!response.id.equals(last)) {
        if (gone.contains(response.id)) {
          return true;
        }
        gone.add(last);
        last = response.id;
      }
    }
    return false;
  }
}
