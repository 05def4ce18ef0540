package io.etcdprobe.fsync.host.facts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberDisksTest {

  @TempDir Path scratch;

  /** Returns whether the scratch directory is in use if these locks are on its device. */
  private boolean inUse(String... kinds) throws IOException {
    TargetInspector mounts = new TargetInspector();
    String[] numbers =
        Objects.requireNonNull(mounts.mountOf(scratch)).deviceNumber().split(":", -1);
    String device =
        "%02x:%02x".formatted(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]));
    Path locks =
        Files.write(
            scratch.resolve("locks"),
            Stream.of(kinds).map(each -> "1: " + each.replace("DEVICE", device)).toList());
    return new MemberDisks(locks, mounts, StackReader.layoutOnly(scratch)).inUse(scratch);
  }

  @Test
  void findsTheTwoWalFilesOfAMember() throws IOException {
    assertThat(
            inUse(
                "OFDLCK ADVISORY  WRITE -1 DEVICE:11 0 EOF",
                "OFDLCK ADVISORY  WRITE -1 DEVICE:12 0 EOF"))
        .isTrue();
  }

  @Test
  void ignoresTheLocksOfOtherPrograms() throws IOException {
    assertThat(
            inUse(
                "OFDLCK ADVISORY  WRITE -1 DEVICE:11 0 EOF",
                "OFDLCK ADVISORY  READ -1 DEVICE:12 100 101",
                "POSIX  ADVISORY  WRITE 812 DEVICE:13 0 EOF",
                "FLOCK  ADVISORY  WRITE 813 DEVICE:14 0 EOF"))
        .isFalse();
  }
}
