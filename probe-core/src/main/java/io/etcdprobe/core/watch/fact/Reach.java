package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.member.Climb;
import io.etcdprobe.core.member.Climb.Rung;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.sidecar.PeerReading;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.LadderReading;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.NodeReading;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How far connections from this machine to a member's two ports get (decision 0098).
 *
 * @param client the step at which our requests fail; null while they succeed
 * @param peer the result at the peer port; null if it was not tried
 * @param own the member's sockets and flags; null unless it runs on this machine
 */
public record Reach(@Nullable Climb client, @Nullable Climb peer, LadderReading.@Nullable Own own) {

  /** Returns the results for a watched member. */
  public static Reach of(MemberWindow member, ClusterWindow cluster) {
    LadderReading ladder = cluster.membership().node().ladder();
    ReadError error = error(member);
    LadderReading.Own own = ladder.own();
    return new Reach(
        error == null
            ? null
            : ladder
                .to(List.of(member.endpoint()))
                // A result can be some seconds old, so it only adds to what the last request shows.
                .filter(each -> each.error() != null && agrees(each, error))
                .orElse(Climb.of(member.endpoint(), error)),
        peer(member.id(), cluster).orElse(null),
        own != null && own.endpoint().equals(member.endpoint()) ? own : null);
  }

  private static boolean agrees(Climb climb, ReadError latest) {
    return climb.failedWith(ReadError.Kind.REFUSED) == (latest.kind() == ReadError.Kind.REFUSED);
  }

  /** Returns the result at the peer port of the member with this ID, if it was tried. */
  public static Optional<Climb> peer(String id, ClusterWindow cluster) {
    NodeReading node = cluster.membership().node();
    List<String> urls = cluster.membership().member(id).map(MemberInfo::peerUrls).orElse(List.of());
    return node.ladder()
        .to(urls)
        .or(() ->
            Stream.ofNullable(node.waiting())
                .flatMap(waiting -> waiting.peers().stream())
                .filter(each -> urls.contains(each.url()))
                .map(each -> Climb.of(each.url(), each.error()))
                .findFirst());
  }

  /**
   * Returns the IDs of the members whose peer ports should be tried, each with its symptoms. New
   * symptoms outdate a result. The map is empty while the cluster is healthy.
   */
  public static Map<String, String> suspects(ClusterWindow cluster) {
    Map<String, String> suspects = new LinkedHashMap<>();
    boolean all = false;
    for (MemberWindow member : cluster.members()) {
      ReadError error = error(member);
      if (error != null && fails(member, cluster)) {
        suspects.put(member.id(), error.kind().name());
      } else if (leaderless(member)) {
        suspects.put(member.id(), "no leader");
      }
      all |= suspects.containsKey(member.id()) && !member.local().host().isEmpty();
      PeerReading links = Lookback.last(member.local().connections());
      Stream.ofNullable(links)
          .flatMap(each -> each.connections().stream())
          .filter(each ->
              each.tcp().sending().timeouts() >= (each.tcp().open() ? PathTraffic.STUCK : 1))
          .forEach(each -> suspects.putIfAbsent(each.peer(), "retransmits"));
      if (links != null && links.uncalled()) {
        suspects.putIfAbsent(member.id(), "uncalled");
      }
    }
    for (MemberInfo member : cluster.membership().listed()) {
      if (PeerReachability.of(member, cluster) == PeerReachability.UNREACHED) {
        suspects.merge(member.id(), " unreached", String::concat);
      } else if (all) {
        suspects.putIfAbsent(member.id(), "");
      }
    }
    return suspects;
  }

  /** Returns whether our requests to a member have failed for a second or more. */
  public static boolean fails(MemberWindow member, ClusterWindow cluster) {
    ReadError error = error(member);
    return error != null
        && !error.refusal()
        && Lookback.failing(member.raft(), cluster.nowNanos()) >= Thresholds.CONFIRM_NANOS;
  }

  private static boolean leaderless(MemberWindow member) {
    return member.raft().reversed().stream()
            .limit(2)
            .map(ReadResult::answer)
            .filter((@Nullable RaftReading raft) -> raft != null && !raft.hasLeader())
            .count()
        == 2;
  }

  private static @Nullable ReadError error(MemberWindow member) {
    return member.raft().isEmpty() ? null : member.raft().getLast().error();
  }

  /** Returns whether etcd runs, because it responds at its peer port. */
  public boolean servesPeers() {
    return peer != null && peer.connected() && peer.error() == null;
  }

  /** Returns whether etcd runs, because this machine has its socket at the client URL. */
  public boolean listens() {
    return own != null && client != null && client.failedAt(Rung.TCP) && own.listensAt(client);
  }

  /** Returns whether the host has sent something from either port. */
  public boolean hostResponds() {
    return own != null
        || (client != null && client.hostResponds())
        || (peer != null && peer.hostResponds());
  }

  /** Returns whether a connection was tried, and nothing came back from either port. */
  public boolean hostSilent() {
    return client != null && !client.failedAt(Rung.NAME) && !hostResponds();
  }
}
