package io.etcdprobe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultOutputTest {

  @TempDir private Path scratch;

  @Test
  void savesDiskResultAsPageButNeverOverwritesIt() throws Exception {
    Path page = scratch.resolve("page.html");
    String[] disk = {
      "disk", "--count=50", "--warmup=0s", "--no-burst", "--output=" + page, scratch.toString()
    };

    ProbeProcess.inside(disk);

    assertThat(ProbeProcess.inside(disk).err()).contains(page + " already exists");
    assertThat(page)
        .content()
        .startsWith("<!DOCTYPE html>")
        .contains("disk under", "--count=50", "</html>");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(page)))
        .isEqualTo("rw-------");
  }

  @Test
  void savesPageForInputWithoutEtcdData() throws Exception {
    Path page = scratch.resolve("page.html");
    Path log = Files.writeString(scratch.resolve("m1.log"), "hello\n");

    ProbeProcess.inside("explain", "-o", page.toString(), log.toString());

    assertThat(page).content().contains("UNKNOWN", "</html>").doesNotContain("1970");
  }

  @Test
  void savesExplanationAsPage() throws Exception {
    Path page = scratch.resolve("page.html");
    Path log =
        Files.writeString(
            scratch.resolve("m1.log"),
            """
            {"level":"warn","ts":"2026-01-02T03:04:05.000Z","caller":"wal/wal.go:805",\
            "msg":"slow fdatasync","took":"2.5s","expected-duration":"1s"}
            """);

    ProbeProcess.inside("explain", "-o", page.toString(), log.toString());

    assertThat(page).content().contains("what happened to", "m1.log", "</html>");
  }
}
