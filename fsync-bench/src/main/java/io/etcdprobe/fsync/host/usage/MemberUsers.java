package io.etcdprobe.fsync.host.usage;

import io.etcdprobe.core.attribution.host.LoadCulprits;
import io.etcdprobe.core.attribution.host.Resource;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.HostReading.Device;
import io.etcdprobe.core.watch.sidecar.MemberVolumes;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the processes that use a member's disks, during its problems. If the database and the WAL
 * are on different devices, each device gets its own {@link UsageReader}. So a process is blamed
 * only for the device that it writes to.
 *
 * <p>One thread calls {@link #look} about once a second, and another calls {@link #search}.
 */
public final class MemberUsers {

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

  /** Creates an instance that scans at each look in its first seconds, whatever that costs. */
  public static MemberUsers scanningAlways() {
    return new MemberUsers(() -> new UsageReader(() -> 0));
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
   * Searches for the processes that used this machine's resources during its member's problems.
   *
   * @param member the member on this machine
   * @param nanoTime the time of the report
   */
  public LoadCulprits search(WatchReport report, String member, long nanoTime) {
    UsageReader second = database;
    if (second == null || !separate) {
      return main.search(report, member, nanoTime);
    }
    boolean probed = probesDatabase;
    Predicate<Finding> ofDatabase = finding -> isAboutDatabase(finding, probed);
    return new LoadCulprits(
        member,
        Stream.concat(
                search(second, report, ofDatabase, member, nanoTime),
                search(main, report, ofDatabase.negate(), member, nanoTime))
            .toList());
  }

  private static Stream<LoadCulprits.Result> search(
      UsageReader reader,
      WatchReport report,
      Predicate<Finding> selected,
      String member,
      long nanoTime) {
    WatchReport part = report.withFindings(report.findings().stream().filter(selected).toList());
    return reader.search(part, member, nanoTime).results().stream();
  }

  private static boolean isAboutDatabase(Finding finding, boolean probed) {
    return Resource.of(finding) == Resource.DISK
        && (Measure.MEAN_COMMIT_SECONDS.isIn(finding.evidence())
            || (probed
                && (Measure.PROBE_FSYNC_P99_SECONDS.isIn(finding.evidence())
                    || Measure.PROBE_LONGEST_FSYNC_SECONDS.isIn(finding.evidence()))));
  }
}
