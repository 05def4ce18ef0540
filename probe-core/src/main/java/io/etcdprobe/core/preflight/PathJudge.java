package io.etcdprobe.core.preflight;

import static io.etcdprobe.core.common.limit.Status.CRITICAL;
import static io.etcdprobe.core.common.limit.Status.OK;
import static io.etcdprobe.core.common.limit.Status.UNKNOWN;
import static io.etcdprobe.core.common.limit.Status.WARNING;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Plural;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.preflight.PathCheck.Name;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Runs all checks on one network link. A check is UNKNOWN if the measurement is inconclusive.
 * Delays caused by a host are not blamed on the link.
 */
public final class PathJudge {

  private static final double FULL = 0.9;

  private final PathLimits limits;
  private final ElectionTiming timing;
  private final DatagramChecks datagrams;
  private final TransferChecks transfers;

  /**
   * Creates a judge for the given limits.
   *
   * @param timing the cluster's heartbeat interval and election timeout
   */
  public PathJudge(PathLimits limits, ElectionTiming timing) {
    this.limits = limits;
    this.timing = timing;
    datagrams = new DatagramChecks(limits, timing);
    transfers = new TransferChecks(limits);
  }

  /** Returns one check for each measured property, in output order. */
  public List<PathCheck> judge(PathMeasurement path) {
    List<PathCheck> checks = new ArrayList<>();
    checks.add(names(path.reachability().lookup()));
    if (!path.reachability().ports().isEmpty()) {
      checks.add(ports(path));
    }
    if (!path.measured()) {
      checks.add(
          PathCheck.of(
              Name.PROBE,
              UNKNOWN,
              path.reachability().failure(),
              Step.run(
                  "Start a listener on every member, with the same token",
                  "etcd-probe preflight listen --token-file FILE")));
      return List.copyOf(checks);
    }
    checks.add(TransferChecks.mtu(path));
    checks.add(datagrams.loss(path));
    checks.add(datagrams.burst(path));
    checks.add(datagrams.roundTrip(path));
    checks.add(stream(path));
    checks.add(transfers.bandwidth(path));
    checks.add(datagrams.clock(path));
    checks.add(TransferChecks.integrity(path));
    checks.add(host(path));
    return List.copyOf(checks);
  }

  private PathCheck names(Lookup lookup) {
    if (!lookup.failure().isEmpty()) {
      return PathCheck.of(
          Name.NAMES, CRITICAL, lookup.failure(), Step.of("Add the name to DNS or to /etc/hosts."));
    }
    long slowest = Math.max(lookup.forwardNanos(), lookup.reverseNanos());
    String lookedUp = lookup.forwardNanos() >= slowest ? "the name" : "the address";
    Status status = limits.lookup().judge(slowest);
    if (limits.lookup().judge(lookup.forwardNanos()) != CRITICAL && status == CRITICAL) {
      // A slow reverse lookup is only a warning, because etcd can work without it.
      status = WARNING;
    }
    String text =
        slowest < 0 ? "no name lookup" : "DNS took " + LatencyText.of(slowest) + " for " + lookedUp;
    return PathCheck.of(
        Name.NAMES,
        status,
        text,
        Step.of("Fix DNS, because etcd may query it for every new TLS connection."));
  }

  private static PathCheck ports(PathMeasurement path) {
    List<PortCheck> closed =
        path.reachability().ports().stream().filter(Predicate.not(PortCheck::reached)).toList();
    if (closed.isEmpty()) {
      return PathCheck.pass(
          Name.PORTS,
          path.reachability().ports().stream()
              .map(port -> port.port() + " in " + LatencyText.of(port.connectNanos()))
              .reduce((a, b) -> a + ", " + b)
              .orElse(""));
    }
    return PathCheck.of(
        Name.PORTS,
        CRITICAL,
        closed.stream()
            .map(port -> "port " + port.port() + ": " + port.failure())
            .reduce((a, b) -> a + "; " + b)
            .orElse(""),
        Step.run(
            "Open the port in firewalls and security groups, and check that the listener runs",
            HostCommand.LISTENERS));
  }

  private PathCheck stream(PathMeasurement path) {
    StreamResult beats = path.tcp().heartbeats();
    StreamResult appends = path.tcp().appends();
    if (beats.sent() == 0 || appends.sent() == 0) {
      return PathCheck.of(
          Name.STREAM, UNKNOWN, "the run was too short to send a message", PathCheck.RUN_LONGER);
    }
    String text =
        late("heartbeats", beats)
            + "; "
            + late("appends", appends)
            + "; longest silence "
            + LatencyText.of(silence(path));
    Status status = limits.silence().judge(silence(path));
    boolean broken = !beats.failure().isEmpty() || !appends.failure().isEmpty();
    if (broken) {
      status = CRITICAL;
      text += "; a connection closed: " + (beats.failure() + " " + appends.failure()).strip();
    }
    if (status != OK
        && !broken
        && (path.longestPauseNanos() >= silence(path) - limits.silence().soft()
            || (path.hostsWereBusy() && path.nothingWasLost()))) {
      return PathCheck.of(
          Name.STREAM, UNKNOWN, text + ", but " + path.ownDelay(), PathCheck.FREE_CPU);
    }
    return PathCheck.of(
        Name.STREAM,
        status,
        text,
        limits.silence().judge(beats.longestSilenceNanos()) == OK && !broken
            ? Step.of("Check the MTU and the bandwidth, because only large messages are late.")
            : Step.run(
                "Find what drops or delays packets on this link", HostCommand.CONNECTION_DETAILS));
  }

  private static long silence(PathMeasurement path) {
    return Math.max(
        path.tcp().heartbeats().longestSilenceNanos(), path.tcp().appends().longestSilenceNanos());
  }

  private String late(String what, StreamResult stream) {
    return number(stream.lateHeartbeat())
        + " of "
        + stream.sent()
        + " "
        + what
        + " were over "
        + LatencyText.of(timing.heartbeatNanos())
        + " late"
        + (stream.lateTwoHeartbeats() == 0
            ? ""
            : ", "
                + stream.lateTwoHeartbeats()
                + " over "
                + LatencyText.of(timing.lateHeartbeatNanos())
                + ", "
                + number(stream.lateElection())
                + " over "
                + LatencyText.of(timing.leadershipAtRiskNanos()));
  }

  private static String number(long count) {
    return count == 0 ? "none" : Long.toString(count);
  }

  private static PathCheck host(PathMeasurement path) {
    List<String> reasons = new ArrayList<>();
    host(path.from(), path.near(), reasons);
    host(path.to(), path.far(), reasons);
    return reasons.isEmpty()
        ? PathCheck.pass(Name.HOST, "neither host was overloaded")
        : PathCheck.of(
            Name.HOST,
            WARNING,
            String.join("; ", reasons),
            Step.of("Reduce the load on the host, then run again. The link itself may be fine."));
  }

  private static void host(String where, HostLoad host, List<String> reasons) {
    if (host.highSteal()) {
      reasons.add(where + ": CPU steal was " + PathCheck.percent(host.stealShare()));
    }
    if (host.highPressure()) {
      reasons.add(
          where
              + ": tasks waited for a CPU "
              + PathCheck.percent(host.cpuPressureShare())
              + " of the time (/proc/pressure/cpu)");
    }
    if (host.softnetDropped() > 0) {
      reasons.add(
          where
              + ": the kernel dropped "
              + Plural.of(host.softnetDropped(), "incoming packet")
              + " (net.core.netdev_max_backlog)");
    }
    if (host.conntrackMax() > 0 && host.conntrackUsed() >= FULL * host.conntrackMax()) {
      reasons.add(
          where
              + ": the conntrack table has "
              + host.conntrackUsed()
              + " of "
              + host.conntrackMax()
              + " entries (net.netfilter.nf_conntrack_max)");
    }
  }
}
