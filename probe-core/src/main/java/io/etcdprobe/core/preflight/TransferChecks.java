package io.etcdprobe.core.preflight;

import static io.etcdprobe.core.common.latency.LatencyText.significant;
import static io.etcdprobe.core.common.limit.Status.FAIL;
import static io.etcdprobe.core.common.limit.Status.INCONCLUSIVE;
import static io.etcdprobe.core.common.limit.Status.PASS;
import static io.etcdprobe.core.common.limit.Status.WARN;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.preflight.PathCheck.Name;
import java.util.ArrayList;
import java.util.List;

/** Checks of large packets and TCP transfers: MTU, bandwidth and integrity. */
final class TransferChecks {

  /** Assumed size of a snapshot, bytes. */
  private static final double GIBIBYTE = 1 << 30;

  private final PathLimits limits;

  TransferChecks(PathLimits limits) {
    this.limits = limits;
  }

  static PathCheck mtu(PathMeasurement path) {
    List<String> reasons = new ArrayList<>();
    int advised = 0;
    boolean hole = false;
    boolean narrow = false;
    boolean reported = false;
    for (PathDirection way : PathDirection.of(path)) {
      PathMtu mtu = way.mtu();
      boolean stuck = !way.request().complete();
      switch (mtu.kind()) {
        case WHOLE -> {
          // Packets of all sizes pass. A stuck request counts for the bandwidth.
        }
        case REPORTED -> {
          narrow = true;
          reported = true;
          hole |= stuck;
          advised = smaller(advised, mtu.pathBytes());
          reasons.add(
              way.name()
                  + ": the interface has "
                  + mtu.interfaceBytes()
                  + ", the path "
                  + mtu.pathBytes()
                  + ", reported by a router or set in a route"
                  + (stuck ? "; a request of 1.5 MB over TCP did not get through" : ""));
        }
        case SILENT -> {
          hole |= stuck;
          narrow = true;
          advised = smaller(advised, mtu.pathBytes());
          reasons.add(
              way.name()
                  + ": packets over "
                  + mtu.pathBytes()
                  + " bytes vanish (the interface has "
                  + mtu.interfaceBytes()
                  + ")"
                  + (stuck
                      ? ", and a request of 1.5 MB over TCP does not get through"
                      : "; TCP gets through"));
        }
        case UNKNOWN ->
            reasons.add(
                way.name()
                    + ": no datagram passes, so the path's MTU is unknown"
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
    Status status = hole ? FAIL : narrow ? WARN : unknown ? INCONCLUSIVE : PASS;
    return PathCheck.of(
        Name.MTU,
        status,
        String.join("; ", reasons),
        advised > 0
            ? "set the MTU of the interfaces to "
                + advised
                + "; until then net.ipv4.tcp_mtu_probing=1 on both hosts helps"
                + (reported
                    ? "; if you have just changed it: ip route flush cache on both hosts, as the"
                        + " kernel remembers the path's MTU for 10 minutes"
                    : "")
            : unknown ? "let UDP pass on the peer port" : "");
  }

  private static int smaller(int advised, int bytes) {
    return bytes == 0 ? advised : advised == 0 ? bytes : Math.min(advised, bytes);
  }

  PathCheck bandwidth(PathMeasurement path) {
    Transfer up = path.capacity().bulkUp();
    Transfer down = path.capacity().bulkDown();
    for (PathDirection way : PathDirection.of(path)) {
      if (!way.request().complete() && way.mtu().kind() != PathMtu.Kind.SILENT) {
        return PathCheck.of(
            Name.BANDWIDTH,
            FAIL,
            way.name() + ": a request of 1.5 MB did not get through within 5s",
            "find what slows this way down: a narrow link, loss, or a card that drops large"
                + " segments (ethtool -K)"
                + (way.mtu().kind() == PathMtu.Kind.UNKNOWN
                    ? "; or large packets vanish: try a smaller MTU"
                    : ""));
      }
    }
    if (up.equals(Transfer.SKIPPED) && down.equals(Transfer.SKIPPED)) {
      return PathCheck.pass(
          Name.BANDWIDTH, "requests of 1.5 MB get through; no bulk data was sent, as asked");
    }
    if (up.nanos() == 0 || down.nanos() == 0) {
      return PathCheck.of(
          Name.BANDWIDTH, INCONCLUSIVE, "not measured: no bulk transfer went through", "");
    }
    double least = Math.min(up.bytesPerSecond(), down.bytesPerSecond());
    Status status =
        least < limits.bandwidth().hard() ? FAIL : least < limits.bandwidth().soft() ? WARN : PASS;
    String rates = rate(up) + " there, " + rate(down) + " back";
    // A busy host may not keep up with a fast link. That does not explain a very low rate.
    if (status == WARN && path.hostsWereBusy()) {
      return PathCheck.of(
          Name.BANDWIDTH,
          INCONCLUSIVE,
          rates + ", but a host was short of processor time",
          PathCheck.FREE_PROCESSORS);
    }
    return PathCheck.of(
        Name.BANDWIDTH,
        status,
        rates + "; " + snapshot(2, least) + ", " + snapshot(8, least),
        status == PASS
            ? ""
            : "a member that joins or falls behind loads the link for so long; keep the database"
                + " small or the link faster");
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
      reasons.add(
          corrupted
              + " messages over TCP arrived with another content than was sent, or their answers");
    }
    for (PathDirection way : PathDirection.of(path)) {
      if (way.loss().corrupted() > 0) {
        reasons.add(
            way.name()
                + ": "
                + way.loss().corrupted()
                + " datagrams arrived with another content than was sent");
      }
      if (!way.request().intact() || !way.bulk().intact()) {
        reasons.add(way.name() + ": a TCP transfer arrived with another content than was sent");
      }
    }
    return reasons.isEmpty()
        ? PathCheck.pass(Name.INTEGRITY, "all arrived as it was sent")
        : PathCheck.of(
            Name.INTEGRITY,
            FAIL,
            String.join("; ", reasons),
            "a card, its driver or the hypervisor spoils data: switch off its offloads (ethtool -K)"
                + " and update it before etcd runs here");
  }
}
