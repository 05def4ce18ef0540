package io.etcdprobe.lab.deploy;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the launcher script on nodes where the JVM would start incorrectly or not at all. */
class LauncherIT {

  private static final int UNKNOWN = 3;

  /** The exit status EX_TEMPFAIL from sysexits.h. */
  private static final int TRY_AGAIN = 75;

  /**
   * A user ID that no other process uses. The thread limit applies per user, so only the test's own
   * threads count toward it.
   */
  private static final int USER = 61_234;

  /** The offset of the CPU architecture field in an ELF header. */
  private static final int MACHINE = 18;

  private static final int NO_SUCH_MACHINE = 0x7f;
  private static final int TIMEOUT_SECONDS = 60;

  @TempDir static Path copies;
  private static Path copy;

  @TempDir Path directory;
  private Path home;

  @BeforeAll
  static void copyTheDistribution() throws Exception {
    copy = copies.resolve("copy");
    copy("-a", Tool.distribution(), copy);
  }

  /**
   * Gives each test its own etcd-probe installation. Its files are hard links to a copy that all
   * tests share, so call {@link #own} before changing a file.
   */
  @BeforeEach
  void linkTheCopy() throws Exception {
    home = directory.resolve("a copy");
    copy("-al", copy, home);
  }

  private static void copy(String how, Path from, Path to) throws Exception {
    Tool.Result copied = Tool.run("cp", how, from.toString(), to.toString());
    assertThat(copied.status()).as(copied.output()).isZero();
  }

  /**
   * Replaces a shared, hard-linked file with a private copy, so that the test can change the file
   * without affecting other tests.
   */
  private Path own(String name) throws Exception {
    Path file = home.resolve(name);
    Path changed = directory.resolve("changed");
    copy("-a", file, changed);
    return Files.move(changed, file, StandardCopyOption.REPLACE_EXISTING);
  }

  @Test
  void startsCanStopWithTheCacheOfTheCommands() throws Exception {
    assertThat(run(Map.of(), "sh", "-x", launcher(), "can-stop", "--help").err)
        .contains("lib/classes.aot");
  }

  @ParameterizedTest
  @CsvSource({
    "--help, docs/README.md",
    "check --help, docs/reference/check.md",
    "ioping --help-all, docs/reference/ioping.md",
    "completion --help, docs/reference/commands.md"
  })
  void helpEndsWithThePathOfAnInstalledPage(String arguments, String page) throws Exception {
    RunResult result = run(Map.of(), "sh", "-c", "\"$0\" " + arguments, launcher());

    assertThat(result.out).endsWith("\nDocumentation: " + home.toRealPath().resolve(page) + "\n");
    assertThat(home.resolve(page))
        .content()
        .startsWith(Files.readAllLines(Path.of("..", page)).getFirst());
  }

  @Test
  void shipsNoLinkToAMissingFile() throws IOException {
    Pattern link = Pattern.compile("]\\(([^):#]+)[#)]");
    try (Stream<Path> files = Files.walk(home.resolve("docs"))) {
      for (Path page : files.filter(each -> each.toString().endsWith(".md")).toList()) {
        assertThat(link.matcher(Files.readString(page)).results())
            .allSatisfy(each -> assertThat(page.resolveSibling(each.group(1))).exists());
      }
    }
    assertThat(home.resolve("docs/explanation/accuracy-and-cost.md"))
        .content()
        .contains("`lab/results.md` in the repository", "(../limitations.md)");
  }

  @Test
  void shipsTheGuidesAndExamplesButNotThePagesForContributors() {
    assertThat(List.of("docs/guides/install.md", "docs/runbook.md", "examples/systemd/README.md"))
        .allSatisfy(page -> assertThat(home.resolve(page)).exists());
    assertThat(List.of("docs/decisions", "docs/development", "docs/samples"))
        .allSatisfy(directory -> assertThat(home.resolve(directory)).doesNotExist());
  }

  @Test
  void ignoresJavaOptionsFromEnvironment() throws Exception {
    RunResult result =
        run(
            Map.of(
                "JAVA_TOOL_OPTIONS", "-javaagent:/no/agent.jar -XX:+UseG1GC",
                "JDK_JAVA_OPTIONS", "-XX:+UseG1GC",
                "_JAVA_OPTIONS", "-Xmx9m",
                "_JAVA_LAUNCHER_DEBUG", "1"),
            launcher(),
            "--version");

    assertThat(result.err).isEmpty();
    assertThat(result.out).startsWith("etcd-probe ").hasLineCount(1);
    assertThat(result.status).isZero();
  }

  @Nightly
  @Test
  void sidecarSurvivesSighupBeforeItsSignalHandlerIsInstalled() throws Exception {
    Path java = own("runtime/bin/java");
    String script = "#!/bin/sh\n[ $1 = -fullversion ] || kill -HUP $$\necho survived\nexit\n";
    Files.writeString(java, script + "#".repeat((int) Files.size(java) - script.length()));

    assertThat(run(Map.of(), launcher(), "sidecar").out).contains("survived");
  }

  @Test
  void startsThroughSymlinkToBinDirectory() throws Exception {
    Path link = Files.createSymbolicLink(directory.resolve("tools"), home.resolve("bin"));

    RunResult result = run(Map.of(), link.resolve("etcd-probe").toString(), "--version");

    assertThat(result.err).isEmpty();
    assertThat(result.status).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "lib/etcd-probe.jar",
        "lib/files",
        "runtime/bin/java",
        "runtime/lib/modules",
        "runtime/lib/libzip.so",
        "runtime/lib/server/libjvm.so"
      })
  void reportsNameOfMissingOrTruncatedFile(String name) throws Exception {
    Path file = own(name);
    try (RandomAccessFile opened = new RandomAccessFile(file.toFile(), "rw")) {
      opened.setLength(0);
    }
    refused(run(Map.of(), launcher(), "--version"), name, "Unpack the distribution again.");

    Files.delete(file);
    refused(run(Map.of(), launcher(), "--version"), name, "Unpack the distribution again.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"runtime/bin/java", "runtime/lib/server/libjvm.so"})
  void reportsJavaRuntimeBuiltForAnotherCpuArchitecture(String name) throws Exception {
    try (RandomAccessFile file = new RandomAccessFile(own(name).toFile(), "rw")) {
      file.seek(MACHINE);
      file.write(NO_SUCH_MACHINE);
    }

    refused(run(Map.of(), launcher(), "--version"), "does not start here: ", name);
  }

  @Test
  void reportsRequiredGlibcVersion() throws Exception {
    replace("runtime/lib/libjli.so", "GLIBC_2\\.\\d\\d", "GLIBC_2.99");

    refused(run(Map.of(), launcher(), "--version"), "needs glibc 2.99 or later", "container");
  }

  @Test
  void reportsThatGlibcIsRequiredWhenDynamicLinkerIsMissing() throws Exception {
    replace("runtime/bin/java", "ld-linux", "ld-other");

    refused(run(Map.of(), launcher(), "--version"), "needs glibc", "another C library");
  }

  private void replace(String name, String text, String by) throws Exception {
    Path file = own(name);
    String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
    String replaced = bytes.replaceAll(text, by);
    assertThat(replaced).isNotEqualTo(bytes).hasSameSizeAs(bytes);
    Files.writeString(file, replaced, StandardCharsets.ISO_8859_1);
  }

  @Nightly
  @Test
  void reportsStartFailureUnderLowMemoryLimit() throws Exception {
    for (int kilobytes : new int[] {20_000, 100_000, 1_000_000}) {
      refused(
          run(
              Map.of(),
              "sh",
              "-c",
              "ulimit -v " + kilobytes + "; exec \"$0\" --version",
              launcher()),
          "does not start");
    }
    try (var files = Files.list(directory)) {
      assertThat(files).containsExactly(home);
    }
  }

  @Nightly
  @Test
  void reportsStartFailureUnderLowThreadLimit() throws Exception {
    Require.root();
    Require.programs("setpriv", "prlimit");
    assertThat(directory.toFile().setExecutable(true, false)).isTrue();

    RunResult result =
        run(
            Map.of(),
            "setpriv",
            "--reuid=" + USER,
            "--regid=" + USER,
            "--clear-groups",
            "prlimit",
            "--nproc=9",
            launcher(),
            "--version");

    refused(result, "within the limits here");
  }

  /** The sidecar must not exit with status 3 here, because systemd would then not restart it. */
  @Nightly
  @ParameterizedTest
  @ValueSource(ints = {1, 5, 12})
  void sidecarExitsWithRetryableStatusUnderLowThreadLimit(int threads) throws Exception {
    Require.root();
    Require.programs("setpriv", "prlimit");
    assertThat(directory.toFile().setExecutable(true, false)).isTrue();

    RunResult result =
        run(
            Map.of(),
            "setpriv",
            "--reuid=" + USER,
            "--regid=" + USER,
            "--clear-groups",
            "prlimit",
            "--nproc=" + threads,
            launcher(),
            "sidecar");

    assertThat(result.status).as(result.err).isEqualTo(TRY_AGAIN);
  }

  /**
   * A shell script creates and removes the directory with the non-ASCII name, because the JVM that
   * runs this test may not support such names.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "mv \"$0\" $odd/copy; $odd/copy/bin/etcd-probe $check --probe-dir=/none",
        "\"$0\"/bin/etcd-probe $check --probe-dir=/$odd/none",
        "ETCD_PROBE_PROBE_DIR=/$odd/none \"$0\"/bin/etcd-probe $check",
        "\"$0\"/bin/etcd-probe $check --config=c.yaml",
        "cd $odd; \"$0\"/bin/etcd-probe disk --duration=1s --warmup=0s . | grep ."
      })
  void supportsNonAsciiPathsWithoutLocale(String command) throws Exception {
    String script =
        """
        unset LC_ALL LC_CTYPE LANG
        check='sidecar --check-config --endpoints=http://127.0.0.1:1'
        odd=$(printf 'M\\303\\274hle')
        mkdir $odd
        echo "probe-dir: /$odd/none" >c.yaml
        (COMMAND)
        status=$?
        [ ! -d $odd/copy ] || mv $odd/copy "$0"
        rmdir $odd
        exit $status
        """;

    RunResult result =
        run(Map.of(), "sh", "-c", script.replace("COMMAND", command), home.toString());

    assertThat(result.err).isEmpty();
    assertThat(result.out).isNotEmpty();
    assertThat(result.status).isZero();
  }

  @Test
  void rejectsInstallPathWithColon() throws Exception {
    home = Files.move(home, directory.resolve("a:copy"));

    refused(run(Map.of(), launcher(), "--version"), "a:copy has a colon");
  }

  @Test
  void reportsDeletedWorkingDirectory() throws Exception {
    RunResult result =
        run(
            Map.of(),
            "sh",
            "-c",
            "mkdir gone && cd gone && rmdir ../gone && exec \"$0\" --version",
            launcher());

    // Check only the end, because the shell may print its own warning first.
    assertThat(result.err)
        .endsWith("etcd-probe: the working directory no longer exists. Change to another one.\n");
    assertThat(result.out).isEmpty();
    assertThat(result.status).isEqualTo(UNKNOWN);
  }

  @Test
  void startsWhenParentOfWorkingDirectoryIsInaccessible() throws Exception {
    Require.root();
    Require.programs("setpriv");
    assertThat(directory.toFile().setExecutable(true, false)).isTrue();

    RunResult result =
        run(
            Map.of(),
            "sh",
            "-c",
            "mkdir -p closed/open && chmod 700 closed && cd closed/open && exec setpriv --reuid="
                + USER
                + " --regid="
                + USER
                + " --clear-groups \"$0\" --version",
            launcher());

    assertThat(result.err).isEmpty();
    assertThat(result.status).isZero();
  }

  @Test
  void execsJvmSoThatSignalsReachIt() throws Exception {
    Path probed = Files.createDirectory(directory.resolve("probed"));
    Process process =
        new ProcessBuilder(launcher(), "disk", "--duration=60s", "--warmup=0s", probed.toString())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("said").toFile())
            .start();
    try {
      await("the process writes a file or exits")
          .until(() -> !isEmpty(probed) || !process.isAlive());
      assertThat(process.isAlive()).as(Files.readString(directory.resolve("said"))).isTrue();

      assertThat(process.children()).isEmpty();
      process.destroyForcibly();

      assertThat(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
      assertThat(process.exitValue()).isEqualTo(128 + 9);
    } finally {
      process.destroyForcibly();
    }
  }

  private String launcher() {
    return home.resolve("bin/etcd-probe").toString();
  }

  private static boolean isEmpty(Path directory) throws IOException {
    try (var files = Files.list(directory)) {
      return files.findAny().isEmpty();
    }
  }

  private static void refused(RunResult result, String... reasons) {
    assertThat(result.err).startsWith("etcd-probe: ").hasLineCount(1).contains(reasons);
    assertThat(result.out).isEmpty();
    assertThat(result.status).isEqualTo(UNKNOWN);
  }

  private record RunResult(int status, String out, String err) {}

  private RunResult run(Map<String, String> environment, String... command) throws Exception {
    Path scratch = Files.createTempDirectory("launcher");
    Path out = scratch.resolve("out");
    Path err = scratch.resolve("err");
    try {
      ProcessBuilder builder =
          new ProcessBuilder(List.of(command))
              .directory(directory.toFile())
              .redirectOutput(out.toFile())
              .redirectError(err.toFile());
      builder.environment().putAll(environment);
      Process process = builder.start();
      try {
        assertThat(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
      } finally {
        process.destroyForcibly();
      }
      return new RunResult(process.exitValue(), Files.readString(out), Files.readString(err));
    } finally {
      Files.deleteIfExists(out);
      Files.deleteIfExists(err);
      Files.delete(scratch);
    }
  }
}
