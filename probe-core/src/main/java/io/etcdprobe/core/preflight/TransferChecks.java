package io.etcdprobe.core.preflight;

import static io.etcdprobe.core.common.latency.LatencyText.significant;
import static io.etcdprobe.core.common.limit.Status.CRITICAL;
import static io.etcdprobe.core.common.limit.Status.OK;
import static io.etcdprobe.core.common.limit.Status.UNKNOWN;
import static io.etcdprobe.core.common.limit.Status.WARNING;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Plural;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.preflight.PathCheck.Name;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks the MTU, bandwidth and data integrity of a link, using large packets and TCP transfers.
 */
final class TransferChecks {

  /** One GiB in bytes, the unit of the example snapshot sizes. */
  private static final double GIBIBYTE = 1 << 30;

  private final PathLimits limits;

  TransferChecks(PathLimits limits) {
    this.limits = limits;
  }

  static PathCheck mtu(PathMeasurement path) {
    List<String> reasons = new ArrayList<>();
    int advised = 0;
    boolean blackHole = false;
    boolean narrow = false;
    boolean reported = false;
    for (PathDirection direction : PathDirection.of(path)) {
      PathMtu mtu = direction.mtu();
      boolean stuck = !direction.request().complete();
      switch (mtu.kind()) {
        case WHOLE -> {
          // Packets of all sizes get through, so the MTU is fine. If the large test request still
          // did not complete, the bandwidth check reports that.
        }
        case REPORTED -> {
          narrow = true;
          reported = true;
          blackHole |= stuck;
          advised = smaller(advised, mtu.pathBytes());
          reasons.add(
              direction.name()
                  + ": the interface MTU is "
                  + mtu.interfaceBytes()
                  + ", the path MTU "
                  + mtu.pathBytes()
                  + ", reported by a router or set in a route"
                  + (stuck ? "; a request of 1.5 MB over TCP did not get through" : ""));
        }
        case SILENT -> {
          blackHole |= stuck;
          narrow = true;
          advised = smaller(advised, mtu.pathBytes());
          reasons.add(
              direction.name()
                  + ": packets over "
                  + mtu.pathBytes()
                  + " bytes are dropped (interface MTU "
                  + mtu.interfaceBytes()
                  + ")"
                  + (stuck
                      ? ", and a request of 1.5 MB over TCP does not get through"
                      : "; TCP gets through"));
        }
        case UNKNOWN ->
            reasons.add(
                direction.name()
                    + ": UDP is blocked, so the path MTU is unknown"
                    + (stuck ? "" : "; TCP gets through"));
      }
    }
    if (reasons.isEmpty()) {
      int least =
          Math.min(path.capacity().mtuUp().pathBytes(), path.capacity().mtuDown().pathBytes());
      return PathCheck.pass(Name.MTU, "packets of " + least + " bytes pass both ways");
    }
    boolean unknown =
        path.capacity().mtuUp().kind() == PathMtu.Kind.UNKNOWN
            || path.capacity().mtuDown().kind() == PathMtu.Kind.UNKNOWN;
    Status status = blackHole ? CRITICAL : narrow ? WARNING : unknown ? UNKNOWN : OK;
    List<Step> advice = new ArrayList<>();
    if (advised > 0) {
      advice.add(Step.of("Set the MTU of the interfaces to " + advised + "."));
      advice.add(Step.run("Until then, run this on both hosts", HostCommand.MTU_PROBING));
      if (reported) {
        advice.add(
            Step.run(
                "If you just changed the MTU, clear the cached one", HostCommand.CLEAR_CACHED_MTU));
      }
    } else if (unknown) {
      advice.add(PathCheck.ALLOW_UDP);
    }
    return new PathCheck(Name.MTU, status, String.join("; ", reasons), advice, false, true);
  }

  private static int smaller(int advised, int bytes) {
    return bytes == 0 ? advised : advised == 0 ? bytes : Math.min(advised, bytes);
  }

  PathCheck bandwidth(PathMeasurement path) {
    Transfer up = path.capacity().bulkUp();
    Transfer down = path.capacity().bulkDown();
    for (PathDirection direction : PathDirection.of(path)) {
      if (!direction.request().complete() && direction.mtu().kind() != PathMtu.Kind.SILENT) {
        return PathCheck.of(
                Name.BANDWIDTH,
                CRITICAL,
                direction.name() + ": a request of 1.5 MB did not get through within 5s",
                Step.of(
                    "Check this link for low bandwidth, packet loss, or a NIC that drops large"
                        + " segments."
                        + (direction.mtu().kind() == PathMtu.Kind.UNKNOWN
                            ? " Also try a smaller MTU."
                            : "")))
            .withDirection(true);
      }
    }
    if (up.equals(Transfer.SKIPPED) && down.equals(Transfer.SKIPPED)) {
      return PathCheck.pass(
          Name.BANDWIDTH, "requests of 1.5 MB get through; the bandwidth test was skipped");
    }
    if (up.nanos() == 0 || down.nanos() == 0) {
      return PathCheck.of(
          Name.BANDWIDTH, UNKNOWN, "not measured, because no bulk transfer completed");
    }
    double least = Math.min(up.bytesPerSecond(), down.bytesPerSecond());
    Status status =
        least < limits.bandwidth().hard()
            ? CRITICAL
            : least < limits.bandwidth().soft() ? WARNING : OK;
    String rates = rate(up) + " out, " + rate(down) + " back";
    // A low rate may be caused by a busy host and not by the link, so report UNKNOWN instead of a
    // warning. A critically low rate is still reported.
    if (status == WARNING && path.hostsWereBusy()) {
      return PathCheck.of(
          Name.BANDWIDTH, UNKNOWN, rates + ", but a host was short of CPU", PathCheck.FREE_CPU);
    }
    return PathCheck.of(
        Name.BANDWIDTH,
        status,
        rates + "; " + snapshot(2, least) + ", " + snapshot(8, least),
        Step.of("Use a faster link, or keep the database small."));
  }

  private static String snapshot(int gibibytes, double bytesPerSecond) {
    return "a snapshot of "
        + gibibytes
        + " GiB takes "
        + LatencyText.of(gibibytes * GIBIBYTE / bytesPerSecond * 1e9);
  }

  private static String rate(Transfer transfer) {
    return significant(transfer.bytesPerSecond() / 1e6) + " MB/s";
  }

  static PathCheck integrity(PathMeasurement path) {
    List<String> reasons = new ArrayList<>();
    long corrupted = path.tcp().heartbeats().corrupted() + path.tcp().appends().corrupted();
    if (corrupted > 0) {
      reasons.add("corrupted data in " + Plural.of(corrupted, "TCP round trip"));
    }
    for (PathDirection direction : PathDirection.of(path)) {
      if (direction.loss().corrupted() > 0) {
        reasons.add(
            direction.name()
                + ": corrupted data in "
                + Plural.of(direction.loss().corrupted(), "UDP packet"));
      }
      if (!direction.request().intact() || !direction.bulk().intact()) {
        reasons.add(direction.name() + ": a TCP transfer was corrupted");
      }
    }
    return reasons.isEmpty()
        ? PathCheck.pass(Name.INTEGRITY, "no data was corrupted")
        : PathCheck.of(
                Name.INTEGRITY,
                CRITICAL,
                String.join("; ", reasons),
                Step.of(
                    "Turn off the NIC's offloads with ethtool -K, and update its driver or the"
                        + " hypervisor."))
            .withDirection(corrupted == 0);
  }
}
