package io.etcdprobe.export.prometheus;

import io.etcdprobe.core.finding.PeersReport;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.MemberVolumes;
import io.etcdprobe.core.watch.sidecar.ProbeState;
import io.etcdprobe.core.watch.sidecar.SidecarReport;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts a sidecar report into Prometheus series. */
record ReportSeries(MetricFamilies families, SidecarReport report) {

  void put() {
    probe(report.probe());
    if (report.host() != null) {
      host(report.host());
    }
    PeersReport paths = report.watch().peers();
    Map<String, PeersReport.Peer> peers = new LinkedHashMap<>();
    if (paths != null) {
      paths.paths().forEach(peer -> peers.putIfAbsent(LabelText.of(peer.name()), peer));
    }
    peers.forEach(this::peer);
    new WatchSeries(families, report.watch()).put();
    report
        .waitedNanos()
        .forEach(
            (reason, nanos) -> families.putSeconds(MetricCatalog.MEMBER_WAIT, nanos, reason.key()));
    families.putFlag(MetricCatalog.REDUCED_POLLING, report.quiet());
    families.putSeconds(
        MetricCatalog.HEARTBEAT_INTERVAL, report.timing().timing().heartbeatNanos());
    families.putSeconds(
        MetricCatalog.ELECTION_TIMEOUT, report.timing().timing().election().toNanos());
    families.putFlag(MetricCatalog.TIMING_ASSUMED, report.timing().assumed());
    new SelfSeries(families).put(report.self(), report.version(), report.revision());
    if (!report.member().isEmpty()) {
      families.put(MetricCatalog.LOCAL_MEMBER_INFO, 1, LabelText.of(report.member()));
    }
  }

  private void probe(DiskProbeReport probe) {
    for (ProbeState state : ProbeState.values()) {
      families.putFlag(MetricCatalog.DISK_PROBE_STATE, state == probe.state(), state.key());
    }
    if (probe.state() == ProbeState.OFF) {
      return;
    }
    families.put(MetricCatalog.DISK_SAMPLES, probe.samples());
    families.put(MetricCatalog.DISK_FAILURES, probe.failures());
    families.put(MetricCatalog.DISK_SKIPPED_SAMPLES, probe.skipped());
    families.put(MetricCatalog.DISK_WRITTEN_BYTES, probe.writtenBytes());
    families.put(MetricCatalog.DISK_LAST_SAMPLE, epochSeconds(probe.last()));
    families.putSeconds(MetricCatalog.DISK_IN_PROGRESS, probe.underWayNanos());
  }

  private static @Nullable Double epochSeconds(@Nullable Instant instant) {
    return instant == null ? null : instant.toEpochMilli() / 1e3;
  }

  private void host(HostReading host) {
    volume(host.volume());
    Map<String, HostReading.Device> devices = new LinkedHashMap<>();
    Stream.ofNullable(host.device()).forEach(device -> devices.put(device.name(), device));
    MemberVolumes own = host.memberVolumes();
    if (own != null) {
      storage("data", own.data(), devices);
      Stream.ofNullable(own.wal()).forEach(wal -> storage("wal", wal, devices));
    }
    devices.values().forEach(this::device);
    families.putSeconds(MetricCatalog.HOST_PRESSURE, host.pressure().cpuNanos(), "cpu");
    families.putSeconds(MetricCatalog.HOST_PRESSURE, host.pressure().ioNanos(), "io");
    families.putSeconds(MetricCatalog.HOST_PRESSURE, host.pressure().memoryNanos(), "memory");
    families.putSeconds(MetricCatalog.HOST_STEAL, host.stealNanos());
  }

  /**
   * Adds the series for one volume of the member, and adds the volume's device to {@code devices}.
   * Does nothing if the disk probe uses this volume, because that volume is exported separately.
   */
  private void storage(
      String name, MemberVolumes.Storage storage, Map<String, HostReading.Device> devices) {
    if (!storage.probed()) {
      volume(storage.volume(), name);
      Stream.ofNullable(storage.device())
          .forEach(device -> devices.putIfAbsent(device.name(), device));
    }
  }

  private void volume(HostReading.Volume volume, String... labels) {
    families.put(MetricCatalog.VOLUME_SIZE, volume.sizeBytes(), labels);
    families.put(MetricCatalog.VOLUME_FREE, volume.provenFreeBytes(), labels);
    families.put(MetricCatalog.VOLUME_FREE_INODES, volume.freeInodes(), labels);
    families.putFlag(MetricCatalog.VOLUME_READ_ONLY, volume.readOnly(), labels);
  }

  private void device(HostReading.Device device) {
    String name = LabelText.of(device.name());
    families.put(MetricCatalog.DEVICE_FLUSHES, device.flushes(), name);
    families.putSeconds(MetricCatalog.DEVICE_FLUSH_SECONDS, device.flushNanos(), name);
    families.put(MetricCatalog.DEVICE_WRITES, device.writes(), name);
    families.putSeconds(MetricCatalog.DEVICE_WRITE_SECONDS, device.writeNanos(), name);
    families.putSeconds(MetricCatalog.DEVICE_BUSY_SECONDS, device.busyNanos(), name);
  }

  private void peer(String name, PeersReport.Peer peer) {
    families.putSeconds(MetricCatalog.PEER_ROUND_TRIP, peer.roundTripNanos(), name);
    families.put(MetricCatalog.PEER_SENT_SEGMENTS, peer.sentSegments(), name);
    families.put(MetricCatalog.PEER_RETRANSMITTED_SEGMENTS, peer.retransmittedSegments(), name);
    families.put(MetricCatalog.PEER_QUEUED, peer.queuedBytes(), name);
    families.putSeconds(MetricCatalog.PEER_SILENT, peer.silentNanos(), name);
    families.put(
        MetricCatalog.PEER_SILENCES,
        peer.silencesOverTwoHeartbeats(),
        name,
        "two-heartbeat-intervals");
    families.put(
        MetricCatalog.PEER_SILENCES, peer.silencesOverElection(), name, "election-timeout");
    families.put(MetricCatalog.PEER_PATH_MTU, peer.mtuBytes(), name);
  }
}
