package io.etcdprobe.lab.deploy;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code build/lint} in a directory without Git's history, as in a source archive. */
class LintIT {

  @TempDir Path source;

  @BeforeEach
  void copyScript() throws IOException {
    Require.programs("shellcheck", "flake8", "mypy");
    Files.createDirectory(source.resolve("build"));
    for (String file : List.of("build/lint", "build/lint-exempt.txt")) {
      Files.copy(Path.of("..", file), source.resolve(file));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "new.sh, #!/bin/sh~echo $1, SC2086",
    "new script, #!/usr/bin/env bash~echo $1, SC2086",
    "new.py, import os, F401",
    "new, #!/usr/bin/env python3~def same(value):~    return value, no-untyped-def"
  })
  void rejectsANewFileWithAFinding(String name, String lines, String finding) throws Exception {
    Files.writeString(source.resolve(name), lines.replace('~', '\n') + "\n");

    Tool.Result result = lint();

    assertThat(result.output()).contains(name, finding);
    assertThat(result.status()).isOne();
  }

  @Test
  void acceptsCleanNewFilesAndAnyExemptOne() throws Exception {
    Files.writeString(source.resolve("new.py"), "def same(value: int) -> int:\n    return value\n");
    Files.writeString(source.resolve("verify"), "#!/bin/sh\necho $1\n");

    Tool.Result result = lint();

    assertThat(result.output()).isEmpty();
    assertThat(result.status()).isZero();
  }

  @Test
  void refusesAnotherExemption() throws Exception {
    Files.writeString(source.resolve("build/lint-exempt.txt"), "new.sh\n", APPEND);

    Tool.Result result = lint();

    assertThat(result.output()).contains("no file may be added");
    assertThat(result.status()).isEqualTo(3);
  }

  @Test
  void letsErrorProneSkipOnlyExemptTests() throws Exception {
    Path option = source.resolve("option");

    assertThat(lint("--error-prone", option.toString()).status()).isZero();

    Pattern skipped =
        Pattern.compile(Files.readString(option).strip().replace("-XepExcludedPaths:", ""));
    String directory = "/clone/lab/src/test/java/io/etcdprobe/lab/deploy/";
    assertThat(directory + "VerifyIT.java").matches(skipped);
    assertThat(directory + "LintIT.java").doesNotMatch(skipped);
  }

  private Tool.Result lint(String... arguments) throws Exception {
    ProcessBuilder command = new ProcessBuilder("sh", source.resolve("build/lint").toString());
    command.command().addAll(List.of(arguments));
    return Tool.run(command.redirectErrorStream(true));
  }
}
