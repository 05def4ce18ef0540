package io.etcdprobe.core.watch.rule.network;

import static io.etcdprobe.core.watch.judge.Samples.MS;
import static io.etcdprobe.core.watch.judge.Samples.SECOND;
import static io.etcdprobe.core.watch.judge.Samples.cluster;
import static io.etcdprobe.core.watch.judge.Samples.follower;
import static io.etcdprobe.core.watch.judge.Samples.judge;
import static io.etcdprobe.core.watch.judge.Samples.leader;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.InterfaceReading;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.Climb;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.sidecar.PeerConnection;
import io.etcdprobe.core.watch.sidecar.PeerReading;
import io.etcdprobe.core.watch.sidecar.TcpConnection;
import io.etcdprobe.core.watch.sidecar.TcpConnection.Path;
import io.etcdprobe.core.watch.sidecar.TcpConnection.Receiving;
import io.etcdprobe.core.watch.sidecar.TcpConnection.Sending;
import io.etcdprobe.core.watch.sidecar.TcpConnection.State;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.LadderReading;
import io.etcdprobe.core.watch.window.Membership;
import io.etcdprobe.core.watch.window.NodeReading;
import io.etcdprobe.testing.Steps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the judgment of links with simulated connections that change every second like real ones.
 */
class KernelLinkTest {

  /** One connection of the leader, with the statistics that tests change. */
  private static final class Stream {
    private final String peer;
    private final boolean dialled;
    private final int port;
    private State state = State.OPEN;
    private long queued;
    private int unacked;
    private int timeouts;
    private long sent;
    private long resent;
    private long duplicates;
    private long dropped;
    private long acknowledgedAgo = 20 * MS;
    private long receivedAgo = 30 * MS;
    private long received = 1000;
    private long roundTrip = 300_000;
    private long least = 200_000;
    private long outOfOrder;

    Stream(String peer, boolean dialled, int port) {
      this.peer = peer;
      this.dialled = dialled;
      this.port = port;
    }

    /** Simulates a second in which all sent data was acknowledged. */
    void healthy() {
      sent += 10;
      queued = 0;
      unacked = 0;
      timeouts = 0;
      acknowledgedAgo = 20 * MS;
      receivedAgo = 30 * MS;
    }

    /** Simulates a second in which the oldest TCP segment was not acknowledged. */
    void unanswered(long bytes) {
      queued += bytes;
      unacked = 6;
      timeouts++;
      sent++;
      resent++;
      acknowledgedAgo += SECOND;
    }

    PeerConnection connection() {
      return new PeerConnection(
          peer,
          dialled,
          new TcpConnection(
              (long) peer.charAt(1) << 16 | port,
              "10.0.0.1",
              dialled ? port : 2380,
              "10.0.0." + peer.charAt(1),
              dialled ? 2380 : port,
              state,
              new Sending(
                  queued, unacked, timeouts, sent, resent, duplicates, acknowledgedAgo, dropped),
              new Path(roundTrip, least, 200_000_000, 1448, 1500),
              new Receiving(received, receivedAgo, sent, outOfOrder)));
    }
  }

  /** The four TCP connections between the leader and one follower, two for each direction. */
  private static final class Wire {
    private final Stream messages;
    private final Stream appends;
    private final Stream itsMessages;
    private final Stream itsAppends;
    private final List<Stream> all;

    Wire(String peer) {
      messages = new Stream(peer, false, 40_001);
      appends = new Stream(peer, false, 40_002);
      itsMessages = new Stream(peer, true, 40_003);
      itsAppends = new Stream(peer, true, 40_004);
      all = new ArrayList<>(List.of(messages, appends, itsMessages, itsAppends));
    }

    void healthy() {
      all.forEach(Stream::healthy);
    }

    /** Simulates a second in which no packet gets through. */
    void cut() {
      messages.unanswered(1000);
      appends.unanswered(50);
      for (Stream stream : all) {
        stream.receivedAgo += SECOND;
      }
      itsMessages.acknowledgedAgo += SECOND;
      itsAppends.acknowledgedAgo += SECOND;
    }
  }

  private final Wire toM2 = new Wire("m2");
  private final Wire toM3 = new Wire("m3");
  private final Samples leader = leader();
  private final Samples second = follower("m2");
  private final Samples third = follower("m3");
  private boolean here = true;
  private boolean secondIsPolled = true;
  private long silence;
  private long carrierLosses = 1;
  private long interfaceBytes;

  private void seconds(int count, Consumer<Wire> m2, Consumer<Wire> m3) {
    for (int i = 0; i < count; i++) {
      m2.accept(toM2);
      m3.accept(toM3);
      List<PeerConnection> connections = new ArrayList<>();
      toM2.all.forEach(stream -> connections.add(stream.connection()));
      toM3.all.forEach(stream -> connections.add(stream.connection()));
      leader.healthy(1);
      third.healthy(1);
      if (secondIsPolled) {
        second.healthy(1);
      } else {
        second.unwatched(1);
      }
      leader.peers(
          new PeerReading(
              here,
              connections,
              List.of(),
              new InterfaceReading("eth0", true, carrierLosses, interfaceBytes, 0, 0)));
    }
  }

  private ClusterWindow window() {
    return cluster(leader, second, third);
  }

  private List<Suspicion> found() {
    return judge(window());
  }

  @Test
  void blamesItsOwnNodeForPacketsThatNeverLeftIt() {
    seconds(
        20,
        Wire::healthy,
        wire -> {
          wire.healthy();
          wire.messages.dropped += 2;
        });

    assertThat(found())
        .singleElement()
        .matches(each -> each.member().equals("m1") && each.cause() == Cause.NETWORK_LOSS)
        .matches(each ->
            each.severity() == Severity.WARNING && each.text().contains("before they left m1"));
  }

  @Test
  void findsNothingOnHealthyPaths() {
    seconds(30, Wire::healthy, Wire::healthy);

    assertThat(found()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"700, 70, true", "70000, 70, false", "700, 0, false"})
  void callsALinkNarrowOnlyIfItDrainsItsQueueSlowly(int perSecond, int inFlight, boolean narrow) {
    seconds(
        20,
        Wire::healthy,
        wire -> {
          wire.healthy();
          wire.appends.queued = 1_300_000;
          wire.appends.unacked = inFlight;
          wire.appends.sent += perSecond;
        });

    assertThat(found())
        .map(each -> each.member() + " " + each.cause())
        .isEqualTo(narrow ? List.of("m3 NETWORK_SLOW") : List.of());
  }

  /** One long round trip is what a frozen host causes. */
  @ParameterizedTest
  @CsvSource({"6, 300, 0", "6, 60, 1", "1, 700, 1", "6, 1, 1"})
  void takesALateResponseForAPauseUnlessTheLinkWasThatSlowThen(
      int seconds, long millis, int pauses) {
    seconds(20, Wire::healthy, Wire::healthy);
    toM2.all.forEach(stream -> stream.roundTrip = millis * MS);
    seconds(seconds, Wire::healthy, Wire::healthy);
    second.lateRaft(800 * MS);
    toM2.all.forEach(stream -> stream.roundTrip = 300_000);
    seconds(15, Wire::healthy, Wire::healthy);

    assertThat(Facts.of(window()).members().get(1).pauses()).hasSize(pauses);
  }

  @Test
  void reportsPeerThatSendsNothingBack() {
    seconds(20, Wire::healthy, Wire::healthy);
    seconds(3, Wire::cut, Wire::healthy);

    assertThat(found())
        .singleElement()
        .satisfies(cut -> {
          assertThat(cut.member()).isEqualTo("m2");
          assertThat(cut.cause()).isEqualTo(Cause.NETWORK_PARTITION);
          assertThat(cut.severity()).isEqualTo(Severity.WARNING);
          assertThat(cut.afterNanos()).isZero();
          assertThat(Measure.HOST_SILENT.isIn(cut.evidence())).as("m2 responds to us").isFalse();
          assertThat(cut.text()).contains("m1 gets nothing back from m2", "no data for 3.03s");
        });
  }

  @Test
  void ratesSilentHostAsCriticalWhenNoFurtherMemberMayFail() {
    seconds(20, Wire::healthy, Wire::healthy);
    silentSecond(3, Wire::cut);

    assertThat(found())
        .singleElement()
        .satisfies(cut -> {
          assertThat(cut.cause()).isEqualTo(Cause.MEMBER_DOWN);
          assertThat(cut.severity()).as("2 of 3 are left").isEqualTo(Severity.CRITICAL);
          assertThat(Measure.HOST_SILENT.isIn(cut.evidence())).as("m2 may be off").isTrue();
        });
  }

  /**
   * In a network partition, the probe's requests time out shortly before the TCP statistics prove
   * the partition. The member must not be reported as paused during that time.
   */
  @Test
  void doesNotReportMemberAsPausedWhileItsHostSendsNoTcpAcks() {
    seconds(20, Wire::healthy, Wire::healthy);
    silentSecond(2, Wire::cut);

    assertThat(found()).isEmpty();
  }

  @Test
  void reportsUnresponsiveMemberAsPausedWhileItsHostStillSendsTcpAcks() {
    seconds(20, Wire::healthy, Wire::healthy);
    silentSecond(2, Wire::healthy);

    assertThat(found()).extracting(Suspicion::cause).containsExactly(Cause.UNRESPONSIVE);
  }

  @Test
  void doesNotReportPartitionAfterOnlyTwoSecondsWithoutPackets() {
    seconds(20, Wire::healthy, Wire::healthy);
    seconds(2, Wire::cut, Wire::healthy);

    assertThat(found()).as("2.03s may be two link heartbeats apart").isEmpty();
  }

  @Test
  void blamesLocalMemberWhenNoPeerResponds() {
    seconds(20, Wire::healthy, Wire::healthy);
    seconds(4, Wire::cut, Wire::cut);

    assertThat(found())
        .singleElement()
        .satisfies(cut -> {
          assertThat(cut.member()).isEqualTo("m1");
          assertThat(cut.severity()).as("no quorum").isEqualTo(Severity.CRITICAL);
          assertThat(cut.text()).contains("m2 and m3");
        });
  }

  @Test
  void detectsPartitionWhenNoConnectionIsOpenAndNewOnesTimeOut() {
    seconds(20, Wire::healthy, Wire::healthy);
    toM2.all.clear();
    Stream dial = new Stream("m2", true, 40_010);
    dial.state = State.DIALLING;
    dial.timeouts = 1;
    toM2.all.add(dial);
    seconds(1, wire -> {}, Wire::healthy);

    assertThat(found())
        .singleElement()
        .satisfies(cut -> {
          assertThat(cut.cause()).isEqualTo(Cause.NETWORK_PARTITION);
          assertThat(cut.text()).contains("new connections time out");
        });
  }

  @Test
  void ignoresIdleTimeOfConnectionsThatNeverReceivedData() {
    seconds(20, Wire::healthy, Wire::healthy);
    toM2.all.clear();
    Stream fresh = new Stream("m2", false, 40_020);
    fresh.received = 0;
    toM2.all.add(fresh);
    seconds(
        3,
        wire -> {
          fresh.unanswered(100);
          fresh.receivedAgo += SECOND;
        },
        Wire::healthy);

    assertThat(found())
        .singleElement()
        .satisfies(
            cut -> assertThat(cut.text()).contains("from m2 (no ACK for 3.02s), so the link"));
  }

  @Test
  void doesNotReportExitedProcessAsPartitioned() {
    seconds(20, Wire::healthy, Wire::healthy);
    toM2.all.clear();
    seconds(3, wire -> {}, Wire::healthy);

    assertThat(found()).isEmpty();
  }

  /**
   * Simulates an MTU black hole, which drops large packets. Raft appends hang, while heartbeats and
   * responses get through.
   */
  private static void hole(Wire wire) {
    wire.messages.healthy();
    wire.itsMessages.healthy();
    wire.itsAppends.healthy();
    wire.appends.unanswered(8192);
  }

  @Test
  void reportsMtuBlackHoleWithDirectionPacketSizeAndSuggestedFix() {
    seconds(20, Wire::healthy, Wire::healthy);
    seconds(3, KernelLinkTest::hole, Wire::healthy);

    assertThat(found())
        .singleElement()
        .satisfies(hole -> {
          assertThat(hole.member()).isEqualTo("m2");
          assertThat(hole.cause()).isEqualTo(Cause.NETWORK_MTU);
          assertThat(hole.severity()).isEqualTo(Severity.WARNING);
          assertThat(hole.afterNanos()).isLessThanOrEqualTo(3 * SECOND);
          assertThat(hole.text())
              .contains("1500-byte packets from m1 to m2 are lost", "3 retransmissions", "24.6 kB");
          assertThat(Steps.flat(hole.advice())).contains("(on m1)", "net.ipv4.tcp_mtu_probing=1");
        });
  }

  @Test
  void blamesLeaderWhoseLargePacketsReachNoFollower() {
    seconds(20, Wire::healthy, Wire::healthy);
    seconds(4, KernelLinkTest::hole, KernelLinkTest::hole);

    assertThat(found())
        .singleElement()
        .satisfies(hole -> {
          assertThat(hole.member()).isEqualTo("m1");
          assertThat(hole.cause()).isEqualTo(Cause.NETWORK_MTU);
          assertThat(hole.severity()).isEqualTo(Severity.CRITICAL);
        });
  }

  /**
   * Recently, the leader lost its large packets on the paths to all followers. The path to m3 is
   * still faulty. It looks healthy only because it has a new connection that is not stuck yet.
   */
  @Test
  void doesNotBlameFollowerIfLeaderRecentlyLostLargePacketsOnAllPaths() {
    seconds(20, Wire::healthy, Wire::healthy);
    seconds(4, KernelLinkTest::hole, Wire::healthy);
    Finding leaders =
        new Finding(
            "m1", Cause.NETWORK_MTU, Severity.CRITICAL, Instant.EPOCH, "", List.of(), List.of());

    assertThat(Samples.judge(window(), List.of(leaders))).isEmpty();
  }

  @Test
  void reportsMtuBlackHoleWhenLargeMessagesAlsoBlockHeartbeats() {
    seconds(20, Wire::healthy, Wire::healthy);
    seconds(3, KernelLinkTest::hole, Wire::healthy);
    seconds(
        4,
        wire -> {
          hole(wire);
          wire.messages.timeouts = 3;
          wire.messages.unanswered(8192);
        },
        Wire::healthy);

    assertThat(found()).extracting(Suspicion::cause).containsExactly(Cause.NETWORK_MTU);
  }

  @Test
  void doesNotReportMtuBlackHoleIfTheUnacknowledgedSegmentIsSmall() {
    seconds(20, Wire::healthy, Wire::healthy);
    seconds(
        4,
        wire -> {
          wire.healthy();
          wire.appends.timeouts = 3;
          wire.appends.unanswered(100);
        },
        Wire::healthy);

    assertThat(found()).extracting(Suspicion::cause).doesNotContain(Cause.NETWORK_MTU);
  }

  /**
   * After one heartbeat is lost, ten more heartbeats per second pile up in the send queue. The
   * queue grows large, although no single message is large.
   */
  @Test
  void doesNotReportMtuBlackHoleWhenSmallMessagesQueueUp() {
    seconds(20, Wire::healthy, Wire::healthy);
    seconds(
        6,
        wire -> {
          wire.appends.healthy();
          wire.itsMessages.healthy();
          wire.itsAppends.healthy();
          wire.messages.unanswered(700);
        },
        Wire::healthy);

    assertThat(found()).extracting(Suspicion::cause).doesNotContain(Cause.NETWORK_MTU);
  }

  @Test
  void reportsPacketLossInsteadOfMtuProblemWhenOtherConnectionsRetransmit() {
    seconds(20, Wire::healthy, Wire::healthy);
    seconds(
        8,
        wire -> {
          hole(wire);
          wire.messages.resent++;
          wire.itsMessages.resent++;
        },
        Wire::healthy);

    assertThat(found())
        .singleElement()
        .satisfies(loss -> assertThat(loss.cause()).isEqualTo(Cause.NETWORK_LOSS));
  }

  @Test
  void reportsLossyPathWithNumberOfLostSegments() {
    seconds(
        20,
        wire -> {
          wire.healthy();
          wire.messages.resent++;
        },
        Wire::healthy);

    assertThat(found())
        .singleElement()
        .satisfies(loss -> {
          assertThat(loss.member()).isEqualTo("m2");
          assertThat(loss.cause()).isEqualTo(Cause.NETWORK_LOSS);
          assertThat(loss.text()).contains("19 of 760 packets from m1 to m2 were lost");
        });
  }

  @Test
  void doesNotReportPacketLossForSegmentsThatPeerReceivedTwice() {
    seconds(
        30,
        wire -> {
          wire.healthy();
          // The peer reports the last duplicate segment late. So that duplicate is counted only in
          // the next second.
          wire.messages.resent += 3;
          wire.messages.duplicates = wire.messages.resent - 1;
        },
        Wire::healthy);

    assertThat(found()).isEmpty();
    assertThat(clear(window())).isTrue();
  }

  @Test
  void ratesPacketLossBetweenLeaderAndAllFollowersAsWarningNotCritical() {
    Consumer<Wire> lossy =
        wire -> {
          wire.healthy();
          wire.messages.resent++;
        };
    seconds(20, lossy, lossy);

    assertThat(found())
        .singleElement()
        .satisfies(loss -> {
          assertThat(loss.member()).isEqualTo("m1");
          assertThat(loss.severity()).isEqualTo(Severity.WARNING);
        });
  }

  @Test
  void detectsPacketLossEvenWhenMostRetransmissionsWereUnnecessary() {
    seconds(
        20,
        wire -> {
          wire.healthy();
          wire.messages.resent += 3;
          wire.messages.duplicates += 2;
        },
        Wire::healthy);

    assertThat(found())
        .singleElement()
        .satisfies(loss -> assertThat(loss.text()).contains("19 of 760"));
  }

  @Test
  void ignoresPacketLossThatHappensOnlyOnce() {
    seconds(10, Wire::healthy, Wire::healthy);
    toM2.messages.resent += 40;
    seconds(10, Wire::healthy, Wire::healthy);

    assertThat(found()).isEmpty();
  }

  @Test
  void doesNotCallASilentPeerUnresponsiveWhileItServesReads() {
    seconds(20, Wire::healthy, Wire::healthy);
    seconds(
        6,
        wire -> {
          wire.healthy();
          silence += SECOND;
          wire.all.forEach(stream -> stream.receivedAgo = silence);
        },
        Wire::healthy);

    assertThat(found()).extracting(Suspicion::cause).doesNotContain(Cause.UNRESPONSIVE);
  }

  @Test
  void reportsPeerAsUnresponsiveWhenItsHostSendsTcpAcksButNoData() {
    secondIsPolled = false;
    seconds(20, Wire::healthy, Wire::healthy);
    seconds(
        3,
        wire -> {
          wire.messages.sent += 10;
          wire.appends.sent += 10;
          for (Stream stream : wire.all) {
            stream.receivedAgo += SECOND;
          }
        },
        Wire::healthy);

    assertThat(found())
        .singleElement()
        .satisfies(processSilent -> {
          assertThat(processSilent.member()).isEqualTo("m2");
          assertThat(processSilent.cause()).isEqualTo(Cause.UNRESPONSIVE);
          assertThat(processSilent.text()).contains("has sent nothing", "its host still responds");
          assertThat(Steps.flat(processSilent.advice())).contains("(on m2)");
        });
  }

  @Test
  void distinguishesFullConntrackTableFromPartition() {
    seconds(20, Wire::healthy, Wire::healthy);
    Stream dial = new Stream("m2", true, 40_010);
    dial.state = State.DIALLING;
    dial.timeouts = 1;
    toM2.all.add(dial);
    Consumer<Wire> dialling =
        wire -> {
          wire.all.stream().filter(stream -> stream.state == State.OPEN).forEach(Stream::healthy);
        };
    seconds(2, dialling, Wire::healthy);
    assertThat(found()).as("one slow connection").isEmpty();
    seconds(2, dialling, Wire::healthy);

    assertThat(found())
        .singleElement()
        .satisfies(full -> {
          assertThat(full.cause()).isEqualTo(Cause.NOT_REACHABLE);
          assertThat(full.text()).contains("new connections from m1 to m2 time out", "conntrack");
          assertThat(Measure.PEER_UNANSWERED_DIALS.isIn(full.evidence())).isTrue();
        });
  }

  /**
   * A member receives a peer's messages over connections that the member itself opened. So if a
   * firewall blocks the member's outgoing connections, the peer seems to send nothing.
   */
  @Test
  void blamesFirewallInsteadOfPeerWhenOutgoingConnectionsFail() {
    seconds(20, Wire::healthy, Wire::healthy);
    toM2.all.removeAll(List.of(toM2.itsMessages, toM2.itsAppends));
    Stream dial = new Stream("m2", true, 40_010);
    dial.state = State.DIALLING;
    dial.timeouts = 1;
    toM2.all.add(dial);
    seconds(
        6,
        wire -> {
          wire.messages.healthy();
          wire.appends.healthy();
          silence += SECOND;
          wire.messages.receivedAgo = silence;
          wire.appends.receivedAgo = silence;
        },
        Wire::healthy);

    assertThat(found())
        .singleElement()
        .satisfies(loss -> assertThat(loss.cause()).isEqualTo(Cause.NOT_REACHABLE));
  }

  @Test
  void reportsSlowLinkWhenRoundTripTakesAHeartbeatIntervalOrLonger() {
    toM2.all.forEach(stream -> stream.roundTrip = 120 * MS);
    seconds(20, Wire::healthy, Wire::healthy);

    assertThat(found())
        .singleElement()
        .satisfies(far -> {
          assertThat(far.member()).isEqualTo("m2");
          assertThat(far.cause()).isEqualTo(Cause.NETWORK_SLOW);
          assertThat(far.text()).contains("from m1 to m2 takes 120ms");
        });
  }

  @Test
  void doesNotBlameNetworkWhenTcpStatisticsAreHealthy() {
    seconds(20, Wire::healthy, Wire::healthy);
    for (int i = 0; i < 12; i++) {
      toM2.healthy();
      toM3.healthy();
      List<PeerConnection> connections = new ArrayList<>();
      toM2.all.forEach(stream -> connections.add(stream.connection()));
      toM3.all.forEach(stream -> connections.add(stream.connection()));
      leader.healthy(1).peers(new PeerReading(true, connections, List.of(), null));
      second.fsync(0.001).second(2 * MS, 162 * MS, 160 * MS, MS);
      third.healthy(1);
    }
    ClusterWindow known = window();
    assertThat(judge(known)).extracting(Suspicion::cause).doesNotContain(Cause.NETWORK_SLOW);

    here = false;
    seconds(1, Wire::healthy, Wire::healthy);
    assertThat(clear(known)).isTrue();
    ClusterWindow unknown = window();
    assertThat(clear(unknown)).isFalse();
  }

  @Test
  void detectsExitedPeerWhenAllItsConnectionsClosed() {
    seconds(20, Wire::healthy, Wire::healthy);
    assertThat(Facts.of(window()).of(second.window()).exited()).isFalse();
    toM2.all.clear();
    toM2.all.add(new Stream("m2", false, 41_000));
    seconds(2, Wire::healthy, Wire::healthy);

    assertThat(Facts.of(window()).of(second.window()).exited()).isTrue();
    assertThat(Facts.of(window()).of(third.window()).exited()).isFalse();
    seconds(30, Wire::healthy, Wire::healthy);
    assertThat(Facts.of(window()).of(second.window()).exited())
        .as("the exit was 30s ago")
        .isFalse();
  }

  /**
   * Simulates {@code count} seconds in which m2 does not respond and the other members are healthy.
   * The callback updates m2's connections each second.
   */
  private void silentSecond(int count, Consumer<Wire> m2) {
    failingSecond(ReadError.Kind.TIMEOUT, count, m2);
  }

  private void failingSecond(ReadError.Kind error, int count, Consumer<Wire> m2) {
    for (int i = 0; i < count; i++) {
      m2.accept(toM2);
      toM3.healthy();
      List<PeerConnection> connections = new ArrayList<>();
      toM2.all.forEach(stream -> connections.add(stream.connection()));
      toM3.all.forEach(stream -> connections.add(stream.connection()));
      leader.healthy(1).peers(new PeerReading(true, connections, List.of(), null));
      second.silent(error, 1);
      third.healthy(1);
    }
  }

  @Test
  void ignoresTheDeadConnectionsToAHostThatHasBootedSince() {
    seconds(20, Wire::healthy, Wire::healthy);
    silentSecond(20, Wire::cut);
    failingSecond(ReadError.Kind.REFUSED, 2, Wire::cut);
    seconds(3, Wire::cut, Wire::healthy);

    assertThat(found()).extracting(Suspicion::cause).noneMatch(Cause::ofLink);
  }

  @Test
  void reportsACutThatBeginsSoonAfterARestart() {
    seconds(20, Wire::healthy, Wire::healthy);
    failingSecond(ReadError.Kind.REFUSED, 2, Wire::healthy);
    seconds(2, Wire::healthy, Wire::healthy);
    seconds(5, Wire::cut, Wire::healthy);

    assertThat(found()).extracting(Suspicion::cause).contains(Cause.NETWORK_PARTITION);
  }

  @Test
  void reportsUnresponsiveMemberOnHealthyPath() {
    seconds(20, Wire::healthy, Wire::healthy);
    silentSecond(3, Wire::healthy);

    assertThat(found()).extracting(Suspicion::cause).containsExactly(Cause.UNRESPONSIVE);
  }

  @Test
  void blamesNeitherTheProcessNorTheNetworkOfAHostThatIsSilentOnAllPorts() {
    seconds(20, Wire::healthy, Wire::healthy);
    silentSecond(3, Wire::cut);

    assertThat(found()).extracting(Suspicion::cause).containsExactly(Cause.MEMBER_DOWN);
  }

  @Test
  void doesNotReportMemberAsUnresponsiveWhileItWaitsForFirstSnapshot() {
    seconds(20, Wire::healthy, Wire::healthy);
    here = false;
    leader.byLabel(EtcdMetric.SNAPSHOT_SENDING, Map.of("m9", 1.0));
    silentSecond(3, Wire::healthy);
    assertThat(found()).extracting(Suspicion::cause).doesNotContain(Cause.UNRESPONSIVE);

    leader.byLabel(EtcdMetric.SNAPSHOT_SENDING, Map.of("m9", 0.0));
    silentSecond(8, Wire::healthy);
    assertThat(found())
        .as("the member has received the whole snapshot and is applying it")
        .extracting(Suspicion::cause)
        .doesNotContain(Cause.UNRESPONSIVE);

    leader.byLabel(EtcdMetric.SNAPSHOT_SENDING, Map.of("m3", 1.0));
    silentSecond(4, Wire::healthy);
    assertThat(found())
        .as("the snapshot goes to another member, which responds")
        .extracting(Suspicion::cause)
        .contains(Cause.UNRESPONSIVE);
  }

  @Test
  void reportsNothingWhenEtcdRunsInAnotherNetworkNamespace() {
    here = false;
    seconds(20, Wire::healthy, Wire::healthy);
    seconds(5, Wire::cut, Wire::cut);

    assertThat(found()).isEmpty();
  }

  @Test
  void ignoresOutdatedTcpStatistics() {
    seconds(20, Wire::healthy, Wire::healthy);
    seconds(5, Wire::cut, Wire::healthy);
    for (Samples member : List.of(leader, second, third)) {
      member.healthy(4);
    }

    assertThat(found()).isEmpty();
  }

  private List<String> verdicts() {
    return found().stream()
        .map(each -> each.member() + " " + each.cause() + " " + each.severity())
        .toList();
  }

  private static void lossy(Wire wire) {
    wire.healthy();
    wire.messages.resent += 2;
  }

  private static void delay(Wire wire, long leastMillis, long millis) {
    for (Stream stream : wire.all) {
      stream.least = leastMillis * MS;
      stream.roundTrip = millis * MS;
    }
  }

  @Test
  void findsTheCurrentRoundTripBehindTheKernelsAverageAndIdleConnections() {
    seconds(10, Wire::healthy, Wire::healthy);
    seconds(
        5,
        wire -> {
          wire.messages.sent++;
          wire.messages.roundTrip += (200 * MS - wire.messages.roundTrip) / 8;
        },
        Wire::healthy);

    assertThat(toM2.messages.roundTrip).isLessThan(100 * MS);
    assertThat(Facts.of(window()).of(leader.window()).paths().getFirst().path().roundTripNanos())
        .isBetween(199 * MS, 201 * MS);
    assertThat(verdicts()).containsExactly("m2 NETWORK_SLOW WARNING");
  }

  @ParameterizedTest
  @CsvSource({"false, m2 NETWORK_SLOW INFO", "true, m2 NETWORK_LOSS WARNING"})
  void distanceIsANoteAndHidesNoLoss(boolean loses, String expected) {
    delay(toM2, 70, 71);
    seconds(20, loses ? KernelLinkTest::lossy : Wire::healthy, Wire::healthy);

    assertThat(verdicts()).containsExactly(expected);
  }

  @Test
  void distanceHidesNoMtuBlackHole() {
    delay(toM2, 110, 110);
    delay(toM3, 120, 120);
    seconds(20, Wire::healthy, Wire::healthy);
    seconds(4, KernelLinkTest::hole, Wire::healthy);

    assertThat(found()).extracting(Suspicion::cause).contains(Cause.NETWORK_MTU);
  }

  @Test
  void blamesThisNodeBeforeItsSecondLinkHasLostEnoughForProof() {
    seconds(8, KernelLinkTest::lossy, Wire::healthy);
    seconds(3, KernelLinkTest::lossy, KernelLinkTest::lossy);

    assertThat(verdicts()).containsExactly("m1 NETWORK_LOSS WARNING");
  }

  @Test
  void doesNotBlameThisNodeForDifferentFaultsOfTwoPeers() {
    delay(toM3, 1, 150);
    seconds(20, Wire::healthy, Wire::healthy);
    seconds(6, Wire::cut, Wire::healthy);

    assertThat(found()).extracting(Suspicion::member).containsExactlyInAnyOrder("m2", "m3");
  }

  @Test
  void mildLossHidesNoHungPeer() {
    secondIsPolled = false;
    seconds(20, KernelLinkTest::lossy, KernelLinkTest::lossy);
    seconds(
        6,
        wire -> {
          lossy(wire);
          silence += SECOND;
          wire.all.forEach(stream -> stream.receivedAgo = silence);
        },
        KernelLinkTest::lossy);

    assertThat(verdicts())
        .containsExactlyInAnyOrder("m1 NETWORK_LOSS WARNING", "m2 UNRESPONSIVE WARNING");
  }

  @Test
  void reorderingThatDelaysNoRequestIsNoLoss() {
    seconds(
        20,
        wire -> {
          wire.healthy();
          wire.all.forEach(stream -> stream.outOfOrder++);
        },
        Wire::healthy);

    assertThat(found()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "1, 2500000, 0, true",
    "1, 2500000, 900000, false",
    "1, 300000, 0, false",
    "150, 2500000, 0, false"
  })
  void callsALinkFullOnlyIfPacketsQueueAtAConstantRate(
      long leastMillis, long rate, long swing, boolean full) {
    delay(toM2, leastMillis, 150);
    delay(toM3, leastMillis, 150);
    for (int i = 0; i < 10; i++) {
      interfaceBytes += rate + i % 2 * swing;
      seconds(1, Wire::healthy, Wire::healthy);
    }

    assertThat(verdicts()).containsExactly("m1 NETWORK_SLOW WARNING");
    assertThat(Measure.INTERFACE_BYTES_PER_SECOND.of(found().getFirst().evidence()))
        .isEqualTo(full ? (double) rate : 0);
  }

  @Test
  void remembersThatTheOwnInterfaceWasDown() {
    seconds(10, Wire::healthy, Wire::healthy);
    carrierLosses++;
    seconds(4, Wire::cut, Wire::cut);
    seconds(6, Wire::healthy, Wire::healthy);

    assertThat(verdicts()).containsExactly("m1 NETWORK_LOSS WARNING");
    assertThat(Measure.CARRIER_LOSSES.of(found().getFirst().evidence())).isOne();
  }

  @Test
  void aCutInOneDirectionIsNoMtuBlackHole() {
    seconds(20, Wire::healthy, Wire::healthy);
    for (int i = 0; i < 7; i++) {
      seconds(
          1,
          wire -> {
            wire.messages.unanswered(8192);
            wire.appends.unanswered(8192);
          },
          Wire::healthy);
      assertThat(found()).extracting(Suspicion::cause).doesNotContain(Cause.NETWORK_MTU);
    }
    assertThat(verdicts()).containsExactly("m2 NETWORK_PARTITION WARNING");
  }

  /** The same stuck connections mean a cut until a new connection works. */
  @ParameterizedTest
  @CsvSource({"true, ss -K", "false, Allow TCP port 2380 of m2 from 10.0.0.1"})
  void tellsRetransmissionBackoffFromABlockedPeerPort(boolean connects, String fix) {
    seconds(20, Wire::healthy, Wire::healthy);
    second.state("StateFollower", "0");
    seconds(8, Wire::cut, Wire::healthy);

    assertThat(judge(withClimbToM2(connects)))
        .allSatisfy(found -> {
          assertThat(found.member()).isEqualTo("m2");
          assertThat(found.cause()).isEqualTo(Cause.NETWORK_PARTITION);
          assertThat(Measure.BACKOFF_SECONDS.isIn(found.evidence())).isEqualTo(connects);
        })
        .anyMatch(found -> Steps.flat(found.advice()).contains(fix));
  }

  @Test
  void doesNotTakeABlockOfTheOwnPeerPortForBackoff() {
    Consumer<Wire> inboundBlocked =
        wire -> {
          wire.messages.unanswered(100);
          wire.appends.unanswered(100);
        };
    seconds(20, Wire::healthy, Wire::healthy);
    seconds(8, inboundBlocked, inboundBlocked);

    assertThat(judge(withClimbToM2(true)))
        .singleElement()
        .satisfies(found -> {
          assertThat(found.member()).isEqualTo("m1");
          assertThat(Steps.flat(found.advice())).startsWith("Allow TCP port 2380 of m1");
        });
  }

  private ClusterWindow withClimbToM2(boolean connects) {
    String url = "http://10.0.0.2:2380";
    Climb climb =
        new Climb(
            url,
            "10.0.0.1",
            "10.0.0.2",
            connects ? Climb.Rung.SERVING : Climb.Rung.TCP,
            connects ? null : new ReadError(ReadError.Kind.NO_CONNECTION, "connection timed out"),
            List.of());
    return Samples.withMembership(
        window(),
        Membership.of(3)
            .with(
                List.of(),
                List.of(),
                List.of(new MemberInfo("m2", "m2", List.of("http://m2"), List.of(url), false)),
                NodeReading.NONE.with(new LadderReading(List.of(climb), null))));
  }

  @Test
  void aHostThatGoesSilentAfterEtcdHasExitedIsNotCutOff() {
    seconds(20, Wire::healthy, Wire::healthy);
    second.silent(ReadError.Kind.REFUSED, 1);
    leader.healthy(1);
    third.healthy(1);
    toM2.all.retainAll(List.of(toM2.itsMessages));
    toM2.itsMessages.state = State.DIALLING;
    toM2.itsMessages.timeouts = 1;
    silentSecond(4, _ -> {});

    assertThat(found())
        .isNotEmpty()
        .extracting(Suspicion::cause)
        .doesNotContain(Cause.NETWORK_PARTITION);
  }

  /** Whatever happens to the connections to m2, the healthy m3 is never blamed. */
  @Property(tries = 300)
  void neverBlamesPeerWhoseConnectionsAreHealthy(
      @ForAll @IntRange(max = 5) int stuck,
      @ForAll @IntRange(max = 20_000) int bytes,
      @ForAll @IntRange(max = 6) int silent,
      @ForAll boolean dialling) {
    KernelLinkTest test = new KernelLinkTest();
    test.seconds(15, Wire::healthy, Wire::healthy);
    for (int i = 0; i < 5; i++) {
      boolean hang = i < stuck;
      boolean quiet = i < silent;
      test.seconds(
          1,
          wire -> {
            wire.healthy();
            if (hang) {
              wire.appends.timeouts = 3;
              wire.appends.unanswered(bytes);
            }
            for (Stream stream : wire.all) {
              stream.receivedAgo += quiet ? 3 * SECOND : 0;
              stream.state = stream.port == 40_004 && dialling ? State.DIALLING : State.OPEN;
            }
          },
          Wire::healthy);
    }

    assertThat(test.found()).extracting(Suspicion::member).doesNotContain("m3");
  }

  private static boolean clear(ClusterWindow cluster) {
    return Facts.of(cluster)
        .pathsBetween(cluster.members().get(1), cluster.members().get(0))
        .stream()
        .anyMatch(path -> path.clear(100_000_000));
  }
}
