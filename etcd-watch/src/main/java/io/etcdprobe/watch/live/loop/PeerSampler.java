package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.finding.PeersReport;
import io.etcdprobe.core.watch.member.MemberInfo;
import io.etcdprobe.core.watch.member.RaftReading;
import io.etcdprobe.core.watch.member.ReadError;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.sidecar.PeerConnection;
import io.etcdprobe.core.watch.sidecar.PeerReading;
import io.etcdprobe.core.watch.sidecar.TcpConnection;
import io.etcdprobe.watch.client.access.NameService;
import io.etcdprobe.watch.live.polling.QuietPeriod;
import io.etcdprobe.watch.live.timer.SleepClock;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Samples the local member's connections to its peers, by the kernel's figures. One thread follows
 * the members' addresses, another samples; any thread may read.
 */
final class PeerSampler {

  private static final long SECOND = 1_000_000_000L;

  /** Time until names are resolved again. */
  private static final long NAMES_HOLD_NANOS = 60 * SECOND;

  private static final int KEPT = 60;
  private static final long KEPT_NANOS = 45 * SECOND;

  /** Retransmissions of a segment in a row that are unusual. */
  private static final int UNUSUAL = 2;

  /** With a second between two readings, a path is silent for longer than its heartbeats. */
  private static final int ENOUGH = 3;

  private final SleepClock clock;
  private final QuietPeriod quiet;
  private final History<PeerReading> readings = new History<>(KEPT, KEPT_NANOS);
  private final PeerCounters tally = new PeerCounters();
  private volatile @Nullable PeerAddresses addresses;
  private volatile List<MemberInfo> peers = List.of();
  private List<MemberInfo> followed = List.of();
  private String followedSelf = "";
  private long followedAt;

  /**
   * @param quiet is ended by unusual readings
   */
  PeerSampler(SleepClock clock, QuietPeriod quiet) {
    this.clock = clock;
    this.quiet = quiet;
  }

  /**
   * Follows the members' addresses.
   *
   * @param members the cluster's list, null if unknown
   * @param self id of the member on this machine, empty if unknown
   */
  void follow(@Nullable List<MemberInfo> members, String self, NameService names)
      throws InterruptedException {
    if (members == null || self.isEmpty()) {
      return;
    }
    long now = clock.nanoTime();
    if (members.equals(followed)
        && self.equals(followedSelf)
        && now - followedAt < NAMES_HOLD_NANOS) {
      return;
    }
    addresses = PeerAddresses.of(members, self, names, PeerAddresses::local);
    peers =
        members.stream()
            .filter(member -> !member.id().equals(self))
            .sorted(Comparator.comparing(MemberInfo::displayName))
            .toList();
    followed = members;
    followedSelf = self;
    followedAt = now;
  }

  /** Takes one sample. */
  void sample(
      LocalSource.Connections sockets,
      @Nullable RaftReading raft,
      long heartbeatNanos,
      long electionNanos) {
    PeerAddresses known = addresses;
    if (known == null) {
      return;
    }
    if (!known.useless().isEmpty()) {
      long now = clock.nanoTime();
      readings.add(
          ReadResult.failed(now, now, new ReadError(ReadError.Kind.OTHER, known.useless())));
      return;
    }
    long start = clock.nanoTime();
    PeerReading reading;
    try {
      reading = known.reading(sockets.read(known.ports()));
    } catch (IOException refused) {
      String text = "the kernel's TCP statistics are unavailable: " + refused.getMessage();
      readings.add(
          ReadResult.failed(start, clock.nanoTime(), new ReadError(ReadError.Kind.OTHER, text)));
      return;
    }
    long end = clock.nanoTime();
    readings.add(ReadResult.answered(start, end, reading));
    Set<String> ids = peers.stream().map(MemberInfo::id).collect(Collectors.toSet());
    synchronized (tally) {
      tally.see(reading, end, talkative(raft, ids), heartbeatNanos, electionNanos);
      tally.keep(ids);
    }
    if (reading.connections().stream().map(PeerConnection::tcp).anyMatch(PeerSampler::unusual)) {
      quiet.disturb();
    }
  }

  private static boolean unusual(TcpConnection connection) {
    return connection.sending().timeouts() >= (connection.open() ? UNUSUAL : 1);
  }

  /** Between two followers only a message in 1.7 s passes, so silence is normal there. */
  private static Set<String> talkative(@Nullable RaftReading raft, Set<String> peers) {
    if (raft == null || !raft.hasLeader()) {
      return Set.of();
    }
    return raft.leads() ? new HashSet<>(peers) : Set.of(raft.leaderId());
  }

  /** The latest readings. */
  List<ReadResult<PeerReading>> all() {
    return readings.all();
  }

  /** Whether there are enough readings to see a path that is cut, or no peers. */
  boolean settled() {
    return (addresses != null && peers.isEmpty()) || readings.all().size() >= ENOUGH;
  }

  /** The present state. */
  PeersReport report() {
    if (addresses == null) {
      return PeersReport.notKnown("the member's peers are unknown");
    }
    if (peers.isEmpty()) {
      return new PeersReport("", List.of()); // the only member
    }
    ReadResult<PeerReading> latest = readings.latest();
    if (latest == null) {
      return PeersReport.notKnown("not read yet");
    }
    PeerReading reading = latest.answer();
    if (reading == null) {
      return PeersReport.notKnown(latest.error() == null ? "" : latest.error().text());
    }
    if (!reading.here()) {
      return PeersReport.notKnown(
          "the member's peer port is not in etcd-probe's network namespace. Run etcd-probe in the"
              + " member's namespace (hostNetwork)");
    }
    if (reading.connections().isEmpty()) {
      return PeersReport.notKnown(
          "the member has no peer connections in etcd-probe's network namespace");
    }
    synchronized (tally) {
      return new PeersReport(
          "",
          peers.stream()
              .map(peer -> tally.report(peer.id(), peer.displayName(), reading))
              .toList());
    }
  }
}
