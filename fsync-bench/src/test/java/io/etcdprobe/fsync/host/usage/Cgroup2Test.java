package io.etcdprobe.fsync.host.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.etcdprobe.core.attribution.host.Place;
import io.etcdprobe.core.attribution.host.Usage;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.StallPeriod;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Sweep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the readers of resource usage on files recorded from a real Kubernetes node. The node uses
 * cgroup v2 and the kubelet's systemd cgroup driver.
 */
class Cgroup2Test {

  private static final long MIB = 1 << 20;
  private static final Set<String> DISKS = Set.of(Cgroup2Recording.DISK);

  /**
   * While the disk writes at this rate or faster, the test reports the disk as slow. The rate is
   * half of the disk's 15 MB/s limit.
   */
  private static final double BUSY_BYTES_PER_SECOND = 7.5e6;

  private static final HostReading HOST =
      new HostReading(
          new HostReading.Volume(1, 1, null, false, List.of()),
          1,
          0L,
          0L,
          new HostReading.Pressure(null, null, null),
          new HostReading.Device("vda", 1, 1, 1, null, null, 1));

  @TempDir(factory = MemoryDirectory.class)
  Path root;

  private Cgroup2Recording node;

  @BeforeEach
  void open() throws IOException {
    node = new Cgroup2Recording(root);
  }

  @AfterEach
  void close() throws IOException {
    node.close();
  }

  @Test
  void attributesEachWriteToTheContainerOrSystemdUnitThatMadeIt() throws IOException {
    GroupAccounts groups = new GroupAccounts(node.hostCgroups);
    PodNames pods = new PodNames(node.logs);
    Map<String, Long> byCgroup = new HashMap<>();
    do {
      pods.refresh();
      for (Usage usage : groups.read(node.now(), DISKS)) {
        byCgroup.merge(usage.account().group(), usage.amounts().writtenBytes(), Long::sum);
      }
    } while (node.next());
    // The first pod has been deleted by the end of the recording, but its name must still be known.
    Map<Place, Long> written = new HashMap<>();
    byCgroup.forEach(
        (group, bytes) -> written.merge(pods.named(Place.of(group)).brief(), bytes, Long::sum));

    assertThat(groups.seesDisk()).isTrue();
    assertThat(written.get(new Place(null, "write-ahead-logger", "jobs/sync-writer-node-1")))
        .isCloseTo(250 * MIB, withinPercentage(2));
    assertThat(
            written.get(new Place(null, "nightly-database-backup", "jobs/buffered-writer-node-1")))
        .isCloseTo(150 * MIB, withinPercentage(2));
    assertThat(written.get(new Place(null, "report-generator", "jobs/bystander-node-1")))
        .isCloseTo(120 * MIB, withinPercentage(2));
    assertThat(written.get(new Place("containerd.service", null, null)))
        .as("an image of 80 MiB, stored and then unpacked")
        .isCloseTo(160 * MIB, withinPercentage(5));
  }

  /**
   * A pod's cgroup path contains only the pod's UID, not its name. The name must be found even
   * though /var/log/pods is not mounted.
   */
  @Test
  void resolvesPodNameFromUid() throws IOException {
    GroupAccounts groups = new GroupAccounts(node.hostCgroups);
    PodNames pods = new PodNames(node.logs);
    pods.refresh();
    groups.read(1, DISKS);

    assertThat(groups.read(2, DISKS))
        .map(usage -> pods.named(Place.of(usage.account().group())))
        .contains(
            new Place(null, null, "kube-system/etcd-node-1"),
            new Place(null, null, "jobs/idle-node-1"));
  }

  /**
   * The recorded files contain no latencies, so the test reports a stall whenever the disk is busy.
   * The files were recorded inside a pod. There, /proc/PID/cgroup has paths such as
   * /../../kubepods-burstable-podUID.slice/ID.scope.
   *
   * @param hostPid whether the pod can see the host's processes
   */
  @Sweep
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void identifiesWhoCausedEachPeriodOfDiskLoadInRecording(boolean hostPid) throws IOException {
    Path proc = hostPid ? node.proc : Files.createDirectory(root.resolve("own-proc"));
    if (!hostPid) {
      for (String name : List.of("uptime", "meminfo", "self")) {
        Files.createSymbolicLink(proc.resolve(name), node.proc.resolve(name));
      }
    }
    UsageReader reader = new UsageReader(proc, node.sys, node.hostCgroups, node.logs, () -> 0);
    Set<String> names = new LinkedHashSet<>();
    long before = node.now();
    long writtenBefore = writtenBytes();
    Instant start = null;
    while (node.next()) {
      long now = node.now();
      long written = writtenBytes();
      reader.look(HOST, now);
      List<Finding> findings = new ArrayList<>();
      if ((written - writtenBefore) * 1e9 / (now - before) >= BUSY_BYTES_PER_SECOND) {
        start = start == null ? at(before) : start;
        findings.add(
            new Finding(
                    "m1", Cause.DISK_SLOW, Severity.WARNING, start, "slow", List.of(), List.of())
                .withLatestStall(new StallPeriod(start, at(now))));
      } else {
        start = null;
      }
      WatchReport report = report(now, findings);
      for (Finding finding : reader.search(report, "m1", now).addTo(report).findings()) {
        // Ignore disk reads. If a process only reads, the recording does not contain its open
        // files.
        finding.contributors().stream()
            .filter(each -> each.use() != Contributor.Use.DISK_READS)
            .forEach(each -> names.add(name(each)));
      }
      before = now;
      writtenBefore = written;
    }

    assertThat(names)
        .containsExactly(
            "DISK_WRITES jobs/sync-writer-node-1",
            "DISK_WRITES jobs/buffered-writer-node-1",
            "DISK_WRITES jobs/bystander-node-1",
            (hostPid ? "IMAGE_PULL" : "DISK_WRITES") + " containerd.service",
            "DISK_WRITES jobs/overwriter-node-1",
            // The report names only the systemd slice for these writes. The unit that wrote the
            // data exited before the kernel flushed the data to disk.
            "DISK_WRITES system.slice");
  }

  private static String name(Contributor contributor) {
    return contributor.use()
        + " "
        + (contributor.pod() == null ? contributor.unit() : contributor.pod());
  }

  private long writtenBytes() throws IOException {
    String stat = Files.readString(node.sys.resolve("class/block/vda/stat"));
    return 512 * Long.parseLong(stat.strip().split(" +", -1)[6]);
  }

  private static Instant at(long nanos) {
    return Instant.EPOCH.plusNanos(nanos);
  }

  private static WatchReport report(long nanos, List<Finding> findings) {
    return new WatchReport(
        at(nanos),
        Finding.worst(findings),
        new WatchReport.Cluster("", 1, "m1", 1, 0, 1, 0),
        List.of(),
        List.of(),
        findings,
        null,
        null);
  }
}
