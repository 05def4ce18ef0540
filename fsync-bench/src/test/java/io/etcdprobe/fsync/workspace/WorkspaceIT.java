package io.etcdprobe.fsync.workspace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.real.LoopVolume;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a workspace on a real volume. */
class WorkspaceIT {

  @TempDir Path directory;

  /**
   * After a disk error, ext4 remounts itself read-only. The test triggers such an error and checks
   * the advice in the error message.
   */
  @Test
  void advisesFsckBeforeRemountingAfterDiskError() throws Exception {
    try (LoopVolume volume = LoopVolume.create(directory, 64L << 20, "errors=remount-ro")) {
      Require.that(volume != null, "root, loop devices and mkfs.ext4");
      Path trigger = Path.of("/sys/fs/ext4", volume.name(), "trigger_fs_error");
      assumeTrue(Files.exists(trigger), "needs ext4's trigger_fs_error in sysfs");
      Files.writeString(trigger, "a test");

      assertThat(refusal(volume.path()))
          .contains("the kernel has made read-only after a disk error")
          .contains("run fsck before you mount it again");
    }
  }

  private static String refusal(Path path) throws IOException {
    ProbeException refused =
        catchThrowableOfType(ProbeException.class, () -> Workspace.open(path).close());
    assertThat(refused).as("the error that rejects %s", path).isNotNull();
    assertThat(refused.getMessage()).doesNotContain("\n");
    return refused.getMessage();
  }
}
