package io.etcdprobe.fsync.host.usage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GroupAccountsTest {

  @Test
  void findsCgroupThatReplacedAnotherBetweenScans(@TempDir Path root) throws IOException {
    RecordedMachine machine = new RecordedMachine(root);
    Path slice = machine.groups.resolve("system.slice");
    RecordedMachine.write(machine.groups.resolve("cgroup.controllers"), "io\n");
    RecordedMachine.write(slice.resolve("first.service/io.stat"), "");
    GroupAccounts accounts = new GroupAccounts(machine.groups);
    accounts.read(1, Set.of("254:0"));

    machine.remove(slice.resolve("first.service"));
    RecordedMachine.write(slice.resolve("second.service/io.stat"), "254:0 wbytes=4096\n");
    RecordedMachine.write(slice.resolve("io.stat"), "254:0 wbytes=4096\n");

    assertThat(accounts.read(2, Set.of("254:0")))
        .filteredOn(usage -> usage.amounts().writtenBytes() > 0)
        .extracting(usage -> usage.account().group())
        .containsExactly("/system.slice/second.service");
  }
}
