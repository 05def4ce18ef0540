package io.etcdprobe.watch.live.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.PeersReport;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.sidecar.PeerConnection;
import io.etcdprobe.core.watch.sidecar.PeerReading;
import io.etcdprobe.core.watch.sidecar.TcpConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the per-peer TCP totals while connections open and close. */
class PeerCountersTest {

  private static final long MS = 1_000_000;
  private static final long SECOND = 1000 * MS;
  private static final long HEARTBEAT = 100 * MS;
  private static final long ELECTION_TIMEOUT = 1000 * MS;

  private final PeerCounters tally = new PeerCounters();
  private final List<ReadResult<PeerReading>> readings = new ArrayList<>();

  private static PeerReading reading(TcpConnection... connections) {
    return new PeerReading(
        true,
        java.util.Arrays.stream(connections)
            .map(tcp -> new PeerConnection("2", false, tcp))
            .toList(),
        List.of(),
        null);
  }

  private static TcpConnection tcp(int port, long sent, long resent, long silent) {
    return tcp(port, sent, resent, 0, silent);
  }

  private static TcpConnection tcp(int port, long sent, long resent, long duplicates, long silent) {
    return new TcpConnection(
        port,
        "10.0.0.1",
        2380,
        "10.0.0.2",
        port,
        TcpConnection.State.OPEN,
        new TcpConnection.Sending(100, 1, 0, sent, resent, duplicates, 0, 0),
        new TcpConnection.Path(port * MS, MS, 200_000_000, 1448, 1500 - port),
        new TcpConnection.Receiving(10, silent, 0, 0));
  }

  private PeersReport.Peer see(long now, Set<String> talkative, TcpConnection... connections) {
    PeerReading reading = reading(connections);
    tally.see(reading, now, talkative, HEARTBEAT, ELECTION_TIMEOUT);
    readings.add(ReadResult.answered(now, now, reading));
    return tally.report("2", "m2", readings);
  }

  @Test
  void keepsCountingTcpSegmentsWhileConnectionsOpenAndClose() {
    see(SECOND, Set.of(), tcp(1, 100_000, 500, 0), tcp(2, 10, 0, 0));
    see(2 * SECOND, Set.of(), tcp(1, 100_050, 501, 0));
    see(3 * SECOND, Set.of(), tcp(3, 7, 1, 0));
    PeersReport.Peer peer = see(4 * SECOND, Set.of(), tcp(3, 27, 3, 0), tcp(4, 0, 0, 0));

    assertThat(peer.sentSegments()).isEqualTo(50 + 20);
    assertThat(peer.retransmittedSegments()).isEqualTo(1 + 2);
    assertThat(peer.connections()).isEqualTo(2);
    assertThat(peer.roundTripNanos()).as("the median of 1, 1, 1 and 3").isEqualTo(MS);
    assertThat(peer.mtuBytes()).isEqualTo(1496);
    assertThat(peer.queuedBytes()).isEqualTo(200);
  }

  @Test
  void retransmissionCountExcludesDuplicateSegmentsAndNeverDecreases() {
    see(SECOND, Set.of(), tcp(1, 100, 0, 0, 0));
    assertThat(see(2 * SECOND, Set.of(), tcp(1, 200, 9, 8, 0)).retransmittedSegments())
        .isEqualTo(1);
    assertThat(see(3 * SECOND, Set.of(), tcp(1, 300, 20, 20, 0)).retransmittedSegments())
        .isEqualTo(1);
    assertThat(see(4 * SECOND, Set.of(), tcp(1, 400, 25, 22, 0)).retransmittedSegments())
        .isEqualTo(3);
  }

  @Test
  void countsPeerSilenceOnceEvenIfItLastsForSeveralSamples() {
    Set<String> leader = Set.of("2");
    see(10 * SECOND, leader, tcp(1, 0, 0, 90 * MS), tcp(2, 0, 0, 40 * SECOND));
    see(11 * SECOND, leader, tcp(1, 0, 0, 600 * MS));
    see(12 * SECOND, leader, tcp(1, 0, 0, 1600 * MS));
    see(13 * SECOND, leader, tcp(1, 0, 0, 2601 * MS));
    see(14 * SECOND, leader, tcp(1, 0, 0, 10 * MS));
    PeersReport.Peer peer = see(15 * SECOND, leader, tcp(1, 0, 0, 210 * MS));

    assertThat(peer.silencesOverTwoHeartbeats()).isEqualTo(2);
    assertThat(peer.silencesOverElection()).isEqualTo(1);
    assertThat(peer.silentNanos()).isEqualTo(210 * MS);
  }

  @Test
  void doesNotCountNormalGapBetweenHeartbeatsAsASilentPeer() {
    assertThat(see(10 * SECOND, Set.of("2"), tcp(1, 0, 0, 120 * MS)).silencesOverTwoHeartbeats())
        .isZero();
  }

  @Test
  void ignoresLongGapsInTrafficBetweenTwoFollowers() {
    PeersReport.Peer peer = see(10 * SECOND, Set.of("3"), tcp(1, 0, 0, 1600 * MS));

    assertThat(peer.silencesOverTwoHeartbeats()).isZero();
    assertThat(peer.silentNanos()).isEqualTo(1600 * MS);
  }
}
