package io.etcdprobe.fsync.host.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.StallPeriod;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.MemberVolumes;
import io.etcdprobe.core.watch.sidecar.MemberVolumes.Storage;
import io.etcdprobe.testing.MemoryDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a member whose WAL is on vda and whose database is on vdb. */
class MemberUsersTest {

  private static final long SECOND = 1_000_000_000L;
  private static final long BYTES = 30_000_000;

  @TempDir(factory = MemoryDirectory.class)
  Path root;

  private static Finding slow(Cause cause, Measure measure) {
    return new Finding(
            "m1",
            cause,
            Severity.WARNING,
            Instant.EPOCH.plusSeconds(64),
            "slow",
            List.of(new Evidence(measure, 0.3, "")),
            List.of())
        .withLatestStall(
            new StallPeriod(Instant.EPOCH.plusSeconds(64), Instant.EPOCH.plusSeconds(70)));
  }

  @Test
  void blamesWriterOnWalDiskForSlowFsyncAndWriterOnDatabaseDiskForSlowCommit() throws IOException {
    RecordedMachine machine = new RecordedMachine(root);
    MemberUsers users = new MemberUsers(machine::reader);
    for (int second = 1; second <= 70; second++) {
      long written = Math.max(0, second - 60) * BYTES;
      machine.process(20, "beside-wal", 1, written, 0);
      machine.writes(20, "/var/log");
      machine.process(21, "beside-db", 1, written, 0);
      machine.writes(21, "/backup/dump");
      RecordedMachine.write(
          machine.sys.resolve("devices/vdb/stat"), "1 0 0 0 1 0 " + written / 512 + " 0 0 0 0\n");
      HostReading host = machine.second(written > 0 ? BYTES : 0, 0);
      HostReading.Device vdb = new HostReading.Device("vdb", 1, written, 1, null, null, 1);
      users.look(
          host.with(
              new MemberVolumes(
                  new Storage(host.volume(), vdb, false),
                  new Storage(host.volume(), host.device(), true))),
          second * SECOND);
    }
    WatchReport report =
        WatchReport.unknown(Instant.EPOCH.plusSeconds(70))
            .withFindings(
                List.of(
                    slow(Cause.DISK_SLOW, Measure.MEAN_COMMIT_SECONDS),
                    slow(Cause.DISK_STALL, Measure.LONGEST_FSYNC_SECONDS)));

    assertThat(users.search(report, "m1", 70 * SECOND).addTo(report).findings())
        .extracting(finding -> finding.contributors().stream().map(Contributor::process).toList())
        .containsExactly(List.of("beside-db"), List.of("beside-wal"));
  }
}
