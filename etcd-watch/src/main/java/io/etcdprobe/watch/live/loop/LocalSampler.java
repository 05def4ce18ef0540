package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.PeerReading;
import io.etcdprobe.core.watch.window.ProbeDelay;
import io.etcdprobe.watch.client.access.NameService;
import io.etcdprobe.watch.live.polling.PollingThreads;
import io.etcdprobe.watch.live.polling.QuietPeriod;
import io.etcdprobe.watch.live.polling.SourceInterval;
import io.etcdprobe.watch.live.timer.SleepClock;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the machine of the local member, and the member's connections to its peers. */
final class LocalSampler {

  private static final long SECOND = 1_000_000_000L;

  /** Readings kept: the five minutes that rules need. */
  private static final int KEPT = 320;

  private final SleepClock clock;
  private final @Nullable LocalSource machine;
  private final LocalSource.@Nullable Connections connections;
  private final History<HostReading> host = new History<>(KEPT, KEPT * SECOND);

  private final PeerSampler peers;

  /**
   * @param machine null if the machine is not read
   * @param connections null if the connections are not read
   */
  LocalSampler(
      SleepClock clock,
      QuietPeriod quiet,
      @Nullable LocalSource machine,
      LocalSource.@Nullable Connections connections) {
    this.clock = clock;
    this.machine = machine;
    this.connections = connections;
    this.peers = new PeerSampler(clock, quiet);
  }

  /**
   * Starts reading, once a second. Connections are read half as often while nothing is unusual, as
   * the kernel has to search for them.
   */
  void start(PollingThreads threads, WatchedMember member) {
    if (machine != null) {
      threads.start(
          "host",
          SourceInterval.always(SECOND),
          () -> host.add(MemberSampler.guarded(clock, machine::host)));
    }
    if (connections != null) {
      threads.start(
          "peer-names",
          new SourceInterval(2 * SECOND, 8 * SECOND),
          () -> peers.follow(member.members.last(), member.latestId(), NameService.SYSTEM));
      threads.start(
          "peers",
          new SourceInterval(SECOND, 2 * SECOND),
          () ->
              peers.sample(
                  connections,
                  member.raft.last(),
                  member.heartbeatNanos(),
                  member.electionNanos()));
    }
  }

  /** The latest readings of the machine, oldest first. */
  List<ReadResult<HostReading>> host() {
    return host.all();
  }

  /** Returns the latest readings of the member's connections, oldest first. */
  List<ReadResult<PeerReading>> connections() {
    return peers.all();
  }

  /** The report of the disk probe; null without one. */
  @Nullable DiskProbeReport probe() {
    return machine == null ? null : machine.probe();
  }

  /** Returns the recent delays of this process; empty if the machine is not read. */
  List<ProbeDelay> probeDelays() {
    return machine == null ? List.of() : machine.probeDelays();
  }

  /** Whether there are enough readings of the connections to see a path that is cut. */
  boolean settled() {
    return connections == null || peers.settled();
  }

  /** Adds the present connections to a report, if they are read. */
  WatchReport completed(WatchReport report) {
    return connections == null ? report : report.with(peers.report());
  }
}
