package io.etcdprobe.core.preflight;

import static io.etcdprobe.core.common.limit.Status.CRITICAL;
import static io.etcdprobe.core.common.limit.Status.OK;
import static io.etcdprobe.core.common.limit.Status.UNKNOWN;
import static io.etcdprobe.core.common.limit.Status.WARNING;

import io.etcdprobe.core.common.json.Interval;
import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Limits;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stat.Binomial;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.preflight.PathCheck.Name;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Checks the UDP test stream for packet loss, outages, round-trip time and clock offset. */
final class DatagramChecks {

  /** The fraction of round trips that may exceed a p99 limit. */
  private static final double OVER = 0.01;

  private static final double ERROR = 0.05;

  private final PathLimits limits;
  private final ElectionTiming timing;

  DatagramChecks(PathLimits limits, ElectionTiming timing) {
    this.limits = limits;
    this.timing = timing;
  }

  PathCheck loss(PathMeasurement path) {
    if (!path.datagramsPass()) {
      return noDatagrams(Name.LOSS, path);
    }
    Status status = OK;
    List<String> reasons = new ArrayList<>();
    for (PathDirection direction : PathDirection.of(path)) {
      OneWay loss = direction.loss();
      Interval share = Objects.requireNonNull(loss.lossCi95());
      Status one;
      if (loss.lost() == 0) {
        // No datagram was lost, but a measurement can never prove that the loss ratio is exactly 0.
        // So a soft limit of 0 (any loss is a warning) could never be passed. In that case, use the
        // hard limit.
        double limit = limits.loss().soft() > 0 ? limits.loss().soft() : limits.loss().hard();
        one = share.high() < limit ? OK : UNKNOWN;
        reasons.add(
            direction.name()
                + ": 0 of "
                + loss.sent()
                + " lost, at most "
                + PathCheck.percent(share.high()));
      } else {
        boolean hard = share.low() >= limits.loss().hard();
        boolean soft = share.low() >= limits.loss().soft();
        one =
            hard ? CRITICAL : soft ? WARNING : share.high() >= limits.loss().soft() ? UNKNOWN : OK;
        reasons.add(
            direction.name()
                + ": "
                + loss.lost()
                + " of "
                + loss.sent()
                + " lost, "
                + PathCheck.percent(loss.lossShare())
                + " ("
                + PathCheck.percent(share.low())
                + " to "
                + PathCheck.percent(share.high())
                + ")");
      }
      status = status.worse(one);
    }
    return PathCheck.of(
            Name.LOSS,
            status,
            String.join("; ", reasons),
            status == UNKNOWN
                ? PathCheck.RUN_LONGER
                : hostDrops(path)
                    ? Step.run(
                        "Check the packets that the hosts themselves dropped",
                        HostCommand.HOST_DROPS)
                    : Step.run(
                        "Check the NICs, switches and tunnels on this link for errors",
                        HostCommand.INTERFACE_ERRORS))
        .withDirection(true);
  }

  PathCheck burst(PathMeasurement path) {
    if (!path.datagramsPass()) {
      return noDatagrams(Name.BURST, path);
    }
    PathDirection worst =
        path.udp().up().longestBurstNanos() >= path.udp().down().longestBurstNanos()
            ? PathDirection.up(path)
            : PathDirection.down(path);
    long burst = worst.loss().longestBurstNanos();
    if (burst == 0) {
      return PathCheck.pass(Name.BURST, "none");
    }
    String text = worst.name() + ": all packets were lost for " + LatencyText.of(burst);
    Status status = limits.burst().judge(burst);
    return PathCheck.of(
            Name.BURST,
            status,
            text,
            Step.run("Check for a flapping link or a changing route", HostCommand.LINK_CHANGES))
        .withDirection(true);
  }

  PathCheck roundTrip(PathMeasurement path) {
    LatencyProfile trips = path.roundTrips();
    if (trips.isEmpty()) {
      return noDatagrams(Name.RTT, path);
    }
    String text =
        (path.datagramsPass() ? "" : "over TCP: ")
            + "p50 "
            + LatencyText.of(trips.quantileNanos(0.5))
            + ", p99 "
            + LatencyText.of(trips.quantileNanos(0.99))
            + ", max "
            + LatencyText.of(trips.maxNanos());
    Limits limit = limits.roundTripP99();
    if (within(trips, limit.soft())) {
      return PathCheck.pass(Name.RTT, text);
    }
    Status status =
        beyond(trips, limit.hard()) ? CRITICAL : beyond(trips, limit.soft()) ? WARNING : UNKNOWN;
    if (path.hostMayInflateRoundTrip() && trips.quantileNanos(0.99) >= limit.soft()) {
      // A busy host may have inflated the p99, so judge the link by the median only.
      double median = trips.quantileNanos(0.5);
      if (median < limit.soft()) {
        return PathCheck.of(
            Name.RTT, UNKNOWN, text + ", but " + path.ownDelay(), PathCheck.FREE_CPU);
      }
      status = median < limit.hard() ? WARNING : CRITICAL;
    }
    if (status == UNKNOWN) {
      return PathCheck.of(
          Name.RTT,
          status,
          text
              + "; too few samples ("
              + trips.count()
              + ") to tell whether the p99 is under "
              + LatencyText.of(limit.soft()),
          PathCheck.RUN_LONGER);
    }
    return PathCheck.of(
        Name.RTT,
        status,
        text
            + "; the limit is "
            + LatencyText.of(status == CRITICAL ? limit.hard() : limit.soft())
            + " with a heartbeat interval of "
            + LatencyText.of(timing.heartbeatNanos()),
        status == CRITICAL
            ? Step.of("Move the members closer together, or raise etcd's heartbeat interval.")
            : Step.of("Raise etcd's heartbeat interval if the latency grows any further."));
  }

  /** Returns whether the p99 is below the limit with 95% confidence. */
  private static boolean within(LatencyProfile trips, double limit) {
    return Binomial.cumulative(trips.countAtLeast((long) limit), trips.count(), OVER) <= ERROR;
  }

  /** Returns whether the p99 is at or above the limit with 95% confidence. */
  private static boolean beyond(LatencyProfile trips, double limit) {
    long over = trips.countAtLeast((long) limit);
    return over > 0 && 1 - Binomial.cumulative(over - 1, trips.count(), OVER) <= ERROR;
  }

  PathCheck clock(PathMeasurement path) {
    ClockOffset clock = path.clock();
    if (clock == null) {
      return noDatagrams(Name.CLOCK, path);
    }
    String text =
        "the other clock is "
            + LatencyText.of(Math.abs(clock.offsetNanos()))
            + (clock.offsetNanos() < 0 ? " behind" : " ahead")
            + " (± "
            + LatencyText.of(clock.errorNanos())
            + ")";
    Status status = limits.clock().judge(clock.leastNanos());
    return PathCheck.of(
        Name.CLOCK,
        status,
        text,
        Step.run("Turn on time synchronization on both hosts", HostCommand.TIME_SYNC));
  }

  private static PathCheck noDatagrams(Name name, PathMeasurement path) {
    if (!path.notesLost().isEmpty()) {
      return PathCheck.of(
          name,
          UNKNOWN,
          "the results from " + path.to() + " were lost: " + path.notesLost(),
          Step.of("Check why the listener exited or the connection closed, then run again."));
    }
    return PathCheck.of(
            name,
            UNKNOWN,
            path.udp().up().received() > 0
                ? path.from()
                    + " to "
                    + path.to()
                    + ": UDP packets arrive, but no response comes back"
                : "no UDP packet got a response",
            PathCheck.ALLOW_UDP)
        .withDirection(path.udp().up().received() > 0);
  }

  private static boolean hostDrops(PathMeasurement path) {
    return path.near().softnetDropped() > 0 || path.far().softnetDropped() > 0;
  }
}
