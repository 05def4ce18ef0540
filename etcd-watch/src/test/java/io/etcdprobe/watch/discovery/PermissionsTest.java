package io.etcdprobe.watch.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.look.Denial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PermissionsTest {

  @TempDir Path root;

  @BeforeEach
  void install() throws IOException {
    root = root.toRealPath();
    write("etc/passwd", "store:x:61234:61235::/:/bin/false\n");
    write("etc/systemd/system/etcd.service", "User=store\nEnvironment=ETCD_KEY_FILE=/pki/m.key\n");
    write("pki/m.key", "");
    write("srv/data/member/snap/db", "");
    write("secret", "");
    mode("secret", "rw-------");
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).resolveSibling(""));
    Files.writeString(root.resolve(file), text);
    mode(file, "rw-r--r--");
    for (Path at = Path.of(file).getParent(); at != null; at = at.getParent()) {
      mode(at.toString(), "rwxr-xr-x");
    }
    mode("", "rwxr-xr-x");
  }

  private void mode(String file, String mode) throws IOException {
    Files.setPosixFilePermissions(root.resolve(file), PosixFilePermissions.fromString(mode));
  }

  private List<String> commands(String denied) throws IOException {
    Denial denial =
        new Permissions(
                new RootSettings(new EtcdFinder(root), "etcd"), new Trusted(root + "/srv/data"))
            .explain("open " + root.resolve(denied) + ": permission denied");
    return denial == null
        ? List.of()
        : denial.resolve(Cause.PERMISSION_DENIED.advice("m1")).stream()
            .map(step -> String.join(" ", step.command()).replace(root.toString(), ""))
            .toList();
  }

  @Test
  void givesTheDataToTheUnitsUser() throws IOException {
    assertThat(commands("srv/data/member/snap/db")).contains("sudo chown -R store: /srv/data");
  }

  @Test
  void opensEveryClosedDirectoryAtOnce() throws IOException {
    mode("srv", "rwx------");
    mode("pki", "rwx------");

    assertThat(commands("srv/data/member/snap/db"))
        .anyMatch(each -> each.matches("sudo chmod a\\+x .*/srv /pki"));
  }

  @Test
  void letsTheGroupReadAConfiguredKey() throws IOException {
    mode("pki/m.key", "rw-------");

    assertThat(commands("pki/m.key"))
        .contains("sudo chgrp 61235 /pki/m.key && sudo chmod g+r /pki/m.key");
  }

  @Test
  void changesNoFileThatOnlyTheLogNames() throws IOException {
    assertThat(commands("secret")).isEmpty();
    assertThat(commands("srv/data/../../secret")).isEmpty();
  }
}
