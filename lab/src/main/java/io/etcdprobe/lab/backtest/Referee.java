package io.etcdprobe.lab.backtest;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.lab.cluster.ClientLoad;
import io.etcdprobe.lab.cluster.Cluster;
import io.etcdprobe.lab.cluster.Member;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Lets a member lead, and measures the harm. */
record Referee(Cluster cluster) {

  static final int WRITES_PER_SECOND = 5;

  private static final Duration POLL = Duration.ofMillis(500);
  private static final int HANDOVERS = 5;

  /** Gives a member the leadership for some time, and gives it back whenever it is lost. */
  RecordedRun.Harm term(Member member, Duration length) throws IOException, InterruptedException {
    long term = lead(member);
    int elections = 0;
    long end = System.nanoTime() + length.toNanos();
    try (ClientLoad client =
        ClientLoad.recorded(
            cluster.gateway(), member.addresses().pages(), WRITES_PER_SECOND, true)) {
      while (System.nanoTime() - end < 0) {
        Thread.sleep(POLL);
        if (cluster.raftTerm(member) > term) {
          elections++;
          term = lead(member);
        }
      }
      return new RecordedRun.Harm(elections, lostSeconds(client.requests()));
    }
  }

  /** Returns the member's term as the leader. A stall can make a handover fail. */
  private long lead(Member member) throws IOException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try {
        cluster.moveLeader(member);
        return cluster.raftTerm(member);
      } catch (IOException failed) {
        if (attempt == HANDOVERS) {
          throw failed;
        }
        Thread.sleep(POLL);
      }
    }
  }

  /** Returns for how long any request had waited more than a heartbeat interval. */
  static double lostSeconds(List<ClientLoad.Sent> requests) {
    long lost = 0;
    long covered = Long.MIN_VALUE;
    for (ClientLoad.Sent each : requests) {
      long from = Math.max(covered, each.sentNanos() + ElectionTiming.DEFAULT.heartbeatNanos());
      long to = each.sentNanos() + each.tookNanos();
      lost += Math.max(0, to - from);
      covered = Math.max(covered, to);
    }
    return lost / 1e9;
  }
}
