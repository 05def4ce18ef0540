package io.etcdprobe.fsync.host.usage;

import io.etcdprobe.core.attribution.host.Resource;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.HostReading.Device;
import io.etcdprobe.core.watch.sidecar.MemberVolumes;
import java.util.Iterator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the processes that use a member's disks, and adds them to the findings (the detected
 * problems). If the database and the WAL are on different devices, each device gets its own {@link
 * UsageReader}. So a process is blamed only for the device that it writes to.
 *
 * <p>One thread calls {@link #look} about once a second, and another calls {@link #complete}.
 */
public final class MemberUsers {

  /**
   * The value of {@code Evidence.source()} for latencies that etcd-probe measured with its own
   * writes.
   */
  private static final String PROBE = "etcd-probe";

  private final Supplier<UsageReader> readers;

  /** Tracks who uses the WAL's device, the CPUs and the memory. */
  private final UsageReader main;

  /**
   * Tracks who uses the database's device. It is null until we find that the database and the WAL
   * are on different devices.
   */
  private volatile @Nullable UsageReader database;

  private volatile boolean separate;
  private volatile boolean probesDatabase;

  /** Creates an instance that reads the local machine. */
  public MemberUsers() {
    this(UsageReader::new);
  }

  MemberUsers(Supplier<UsageReader> readers) {
    this.readers = readers;
    this.main = readers.get();
  }

  /** Reads the I/O counters of the disks, and scans the processes and cgroups if a scan is due. */
  public void look(HostReading host, long nanoTime) {
    MemberVolumes volumes = host.memberVolumes();
    Device data = volumes == null ? null : volumes.data().device();
    Device wal = host.walDevice();
    main.look(host, wal, nanoTime);
    separate = data != null && (wal == null || !data.name().equals(wal.name()));
    if (separate) {
      UsageReader reader = database == null ? readers.get() : database;
      database = reader;
      probesDatabase = volumes != null && volumes.data().probed();
      reader.look(host, data, nanoTime);
    }
  }

  /**
   * Adds a list of processes to each finding (a detected problem) that concerns this machine. The
   * list shows who used the machine's resources during the problem.
   *
   * @param member the member on this machine
   * @param nanoTime the time of the report
   */
  public WatchReport complete(WatchReport report, String member, long nanoTime) {
    UsageReader second = database;
    if (second == null || !separate) {
      return main.complete(report, member, nanoTime);
    }
    boolean probed = probesDatabase;
    Predicate<Finding> ofDatabase = finding -> isAboutDatabase(finding, probed);
    Iterator<Finding> data = complete(second, report, ofDatabase, member, nanoTime);
    Iterator<Finding> rest = complete(main, report, ofDatabase.negate(), member, nanoTime);
    return report.withFindings(
        report.findings().stream()
            .map(finding -> ofDatabase.test(finding) ? data.next() : rest.next())
            .toList());
  }

  private static Iterator<Finding> complete(
      UsageReader reader,
      WatchReport report,
      Predicate<Finding> selected,
      String member,
      long nanoTime) {
    WatchReport part = report.withFindings(report.findings().stream().filter(selected).toList());
    return reader.complete(part, member, nanoTime).findings().iterator();
  }

  private static boolean isAboutDatabase(Finding finding, boolean probed) {
    return Resource.of(finding) == Resource.DISK
        && finding.evidence().stream()
            .anyMatch(evidence ->
                evidence.source().equals(EtcdMetric.BACKEND_COMMIT)
                    || (probed && evidence.source().equals(PROBE)));
  }
}
