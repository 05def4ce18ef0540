package io.etcdprobe.export.text.check;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.check.CheckReport.Item;
import io.etcdprobe.core.check.Topic;
import io.etcdprobe.core.check.TopicStatus;
import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.Plural;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.PeersReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.PathState;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/** Builds the checklist's row about the network if no finding is about it. */
record NetworkRow(WatchReport watch) {
  /** A round trip within one region is shorter than this. */
  private static final long FAR_NANOS = 5_000_000;

  private static final String READ = "linearizable-read";

  /** The symptoms that a bad link causes on nodes that cannot see it. */
  private static final Set<Cause> MAY_BE_LINK =
      Set.of(Cause.SLOW_REQUESTS, Cause.FOLLOWER_LAGGING, Cause.REQUESTS_FAIL);

  Item item() {
    if (watch.known() == 1 && watch.cluster().size() == 1) {
      return row(true, "a single member has no peers");
    }
    ClusterAvailability availability = watch.availability();
    if (availability != null && availability.countingLinks() && watch.status() == Status.OK) {
      return row(false, "the links between followers were not verified in time");
    }
    PeersReport peers = watch.peers();
    List<PeersReport.Peer> paths = peers == null ? List.of() : peers.paths();
    return paths.stream().anyMatch(each -> roundTrip(each) > 0)
        ? fromKernel(paths)
        : fromReads(availability != null && availability.linksProven());
  }

  private Item row(boolean proven, String text) {
    return new Item(Topic.NETWORK, new TopicStatus(watch).of(Topic.NETWORK, proven), text);
  }

  private static long roundTrip(PeersReport.Peer path) {
    return Objects.requireNonNullElse(path.roundTripNanos(), 0L);
  }

  private Item fromKernel(List<PeersReport.Peer> paths) {
    long longest = paths.stream().mapToLong(NetworkRow::roundTrip).max().orElseThrow();
    long lost = paths.stream().mapToLong(PeersReport.Peer::recentLostSegments).sum();
    long sent = paths.stream().mapToLong(PeersReport.Peer::recentSentSegments).sum();
    long gaps = paths.stream().mapToLong(PeersReport.Peer::recentGaps).sum();
    List<String> silent =
        paths.stream()
            .filter(each ->
                roundTrip(each) == 0
                    && Objects.requireNonNullElse(each.silentNanos(), Long.MAX_VALUE)
                        > Thresholds.SETTLING_NANOS)
            .map(PeersReport.Peer::name)
            .toList();
    boolean doubtful =
        longest >= heartbeatNanos()
            || paths.stream()
                .anyMatch(each ->
                    Math.max(each.recentLostSegments(), each.recentGaps())
                        > Math.max(2, 2 * PathState.HARMFUL_LOSS * each.recentSentSegments()));
    String loss =
        lost + gaps == 0
            ? "no packet loss"
            : lost
                + " of "
                + sent
                + " packets lost"
                + (gaps == 0 ? "" : ", " + Plural.of(gaps, "gap") + " in those received");
    // A follower does not see the link between the leader and another follower.
    boolean elsewhere =
        paths.size() > 1
            && paths.stream().anyMatch(each -> each.name().equals(watch.cluster().leader()))
            && watch.findings().stream()
                .filter(each -> each.severity() != Severity.INFO)
                .anyMatch(each -> MAY_BE_LINK.contains(each.cause()));
    return row(
        !doubtful && silent.isEmpty() && !elsewhere,
        "round trip up to "
            + ValueText.nanos((double) longest)
            + ", "
            + loss
            + (doubtful
                ? " (no proof of a fault)"
                : lost + gaps > 0 ? " (too few for a warning)" : "")
            + (silent.isEmpty() ? distance(paths) : "; nothing from " + WordList.of(silent))
            + (elsewhere ? "; other members' links not visible from here" : ""));
  }

  private long heartbeatNanos() {
    return responding()
        .flatMap(each -> Stream.ofNullable(each.timing()))
        .map(MemberTiming::timing)
        .findFirst()
        .orElse(ElectionTiming.DEFAULT)
        .heartbeatNanos();
  }

  /**
   * A linearizable read includes a round trip from the leader to a quorum, so it limits that time.
   * A slow one may be caused by a disk or a CPU, so it says nothing about the network.
   */
  private Item fromReads(boolean linksProven) {
    OptionalLong read =
        responding()
            .flatMap(member -> Stream.ofNullable(member.latency().get(READ)))
            .mapToLong(Long::longValue)
            .max();
    if (read.isEmpty()) {
      return row(false, "not visible from here");
    }
    if (read.getAsLong() >= ElectionTiming.DEFAULT.heartbeatNanos()
        || responding()
            .anyMatch(each -> !each.role().equals("learner") && each.errors().containsKey(READ))) {
      return row(false, "not visible from here while requests are slow");
    }
    return row(
        true,
        "round trip under "
            + ValueText.nanos((double) read.getAsLong())
            + (linksProven ? "; loss" : "; loss and links between followers")
            + " not visible from here");
  }

  /** Says so if the round trips that a write through this node needs are most of its time. */
  private String distance(List<PeersReport.Peer> paths) {
    Optional<PeersReport.Peer> leader =
        paths.stream().filter(each -> each.name().equals(watch.cluster().leader())).findFirst();
    // A leader waits for the nearest followers that complete its quorum.
    long trip =
        leader
            .map(NetworkRow::roundTrip)
            .orElseGet(() ->
                paths.stream()
                    .map(NetworkRow::roundTrip)
                    .sorted()
                    .skip(Math.max(0, watch.cluster().quorum() - 2))
                    .findFirst()
                    .orElse(0L));
    // A follower first forwards the write, and then waits for the leader's commit.
    long trips = leader.isPresent() ? 2 : 1;
    return responding()
        .filter(member -> paths.stream().noneMatch(each -> each.name().equals(member.name())))
        .flatMap(member -> Stream.ofNullable(member.latency().get("put")))
        .filter(put -> trip >= FAR_NANOS && 2 * trips * trip > put)
        .findFirst()
        .map(put -> "; distance causes most of a write's " + ValueText.nanos((double) put))
        .orElse("");
  }

  private Stream<MemberReport> responding() {
    return watch.members().stream().filter(MemberReport::reachable);
  }
}
