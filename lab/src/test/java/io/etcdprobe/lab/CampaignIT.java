package io.etcdprobe.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.etcdprobe.lab.campaign.Case;
import io.etcdprobe.lab.campaign.Tally;
import io.etcdprobe.lab.campaign.Violation;
import io.etcdprobe.lab.deploy.Tool;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Runs a few cases of the random campaign, and checks what must hold even on a busy machine. */
@Nightly
class CampaignIT {

  /**
   * The seeds draw a leader that is down, a healthy cluster with TLS and authentication, and a disk
   * that hung for 8s.
   */
  @Concurrent
  @ParameterizedTest
  @ValueSource(ints = {109, 216, 599})
  @Timeout(value = 5, unit = TimeUnit.MINUTES)
  void givesNoFalseOkAndNoFalseYes(int seed, @TempDir(factory = MemoryDirectory.class) Path disks)
      throws Exception {
    Require.root();
    Require.programs("losetup", "mkfs.ext4", "mkfs.xfs", "openssl", "unshare", "nsenter");
    Optional<String> missing = LabOptions.missing();
    assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
    EtcdBuild.onPath().require();
    String probe = Tool.distribution().resolve("bin/etcd-probe").toString();
    CaseOptions options =
        CommandLine.populateCommand(
            new CaseOptions(), "--probe", probe, "--disks", disks.toString());
    CaseRun.Setting setting = new CaseRun.Setting(options, CaseRun.RECORDINGS, false);

    Tally.Judged judged = new Tally().add(new CaseRun(Case.draw(seed), setting).run());

    assertThat(judged.violations())
        .as("%s%n%s", judged.text(), judged.seen())
        .extracting(Violation::kind)
        .doesNotContain(Violation.Kind.FALSE_OK, Violation.Kind.FALSE_YES);
    assertThat(judged.seen().check().text()).doesNotContain("No etcd found").isNotBlank();
    assertThat(disks).isEmptyDirectory();
  }
}
