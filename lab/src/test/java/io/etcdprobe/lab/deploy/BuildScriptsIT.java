package io.etcdprobe.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.testing.Nightly;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the scripts that prepare the build, its tests and a release. */
@Nightly
class BuildScriptsIT {

  private static final Path NEWER_PEERS = Path.of("../build/newer-peers");

  @Test
  void warnsInOneLineAndContinuesWhenNewerEtcdAndPrometheusDownloadsFail(@TempDir Path directory)
      throws Exception {
    ProcessBuilder command =
        new ProcessBuilder("/bin/sh", NEWER_PEERS.toString(), directory.resolve("peers").toString())
            .redirectErrorStream(true);
    command.environment().put("PATH", Files.createDirectory(directory.resolve("bin")).toString());

    Tool.Result result = Tool.run(command);

    assertThat(result.output())
        .hasLineCount(1)
        .contains("no newer etcd and Prometheus", "apt-get", "skipped");
    assertThat(result.status()).isZero();
    assertThat(directory.resolve("peers")).doesNotExist();
  }

  @Test
  void warnsAndContinuesWhenTestToolsCannotBeDownloaded(@TempDir Path directory) throws Exception {
    ProcessBuilder command =
        new ProcessBuilder(
                "../build/unpack-test-tools", directory.resolve("tools").toString(), "--nightly")
            .redirectErrorStream(true);
    command.environment().remove("ETCD_PROBE_KUBERNETES_DIR");
    command.environment().put("PATH", directory.toString());

    Tool.Result result = Tool.run(command);

    assertThat(result.output())
        .hasLineCount(4)
        .contains(
            "actionlint is missing",
            "kube-apiserver is missing",
            "helm is missing",
            "cannot download etcd etcdctl",
            "apt-get is not installed");
    assertThat(result.status()).isZero();
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void summaryCountsEachOutcomeAndSavesTheTimes(@TempDir Path clone) throws Exception {
    Path script = Files.createDirectory(clone.resolve("build")).resolve("test-times");
    Files.copy(Path.of("../build/test-times"), script);
    Files.createDirectories(clone.resolve("m/target/surefire-reports"));
    Files.writeString(
        Files.createDirectories(clone.resolve("m/target/failsafe-reports")).resolve("TEST-a.xml"),
        """
        <testsuite name="a.DiskIT" time="2.0">
          <testcase name="passes" classname="a.DiskIT" time="0.0"/>
          <testcase name="warns" classname="a.DiskIT" time="2.0">
            <failure message="&#10;Expecting:&#10;  &quot;OK&quot;&#10;to warn" type="Error">
          <testcase name="mounts" classname="a.DiskIT" time="0.0">
            <skipped type="x"><![CDATA[org.opentest4j.TestAbortedException: needs root
          <testcase name="stalls" classname="a.DiskIT" time="0.0">
            <skipped type="x"><![CDATA[org.opentest4j.TestAbortedException: inconclusive: steal
        """);

    Tool.Result result = Tool.run("/bin/sh", script.toString(), "times/run.tsv");

    assertThat(result.output().lines())
        .contains(
            "skipped 1 in DiskIT: needs root",
            "inconclusive DiskIT.stalls: steal",
            "failed DiskIT.warns: Expecting: \"OK\" to warn")
        .endsWith(
            "1 inconclusive (failed on a disturbed machine)", "1 passed, 1 failed, 1 skipped");
    assertThat(result.status()).isEqualTo(1);
    assertThat(clone.resolve("times/run.tsv"))
        .content()
        .endsWith("\na.DiskIT\tintegration\t2.0\t1\t1\t1\t1\n");
  }

  @Test
  void skipsDownloadWhenEtcdAndPrometheusAreAlreadyPresent(@TempDir Path directory)
      throws Exception {
    Files.createDirectory(directory.resolve("etcd-3.5.30"));
    Files.createDirectory(directory.resolve("prometheus-3.5.3"));

    Tool.Result result = Tool.run("/bin/sh", NEWER_PEERS.toString(), directory.toString());

    assertThat(result.output()).isEmpty();
    assertThat(result.status()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "ETCD_PROBE_ETCD_DIRS, /nowhere/at/all, 'etcd not found in /nowhere/at/all'",
    "ETCD_PROBE_PROMETHEUS_DIRS, /nowhere/at/all, prometheus not found",
    "ETCD_PROBE_ETCD_DIRS, target/peers, 'Use an absolute path.'"
  })
  void verifyRejectsInvalidEtcdOrPrometheusDirectoryBeforeBuilding(
      String variable, String directories, String reason) throws Exception {
    ProcessBuilder command = new ProcessBuilder("../verify").redirectErrorStream(true);
    command.environment().remove("ETCD_PROBE_ETCD_DIRS");
    command.environment().remove("ETCD_PROBE_PROMETHEUS_DIRS");
    command.environment().put(variable, directories);

    Tool.Result result = Tool.run(command);

    assertThat(result.output()).hasLineCount(1).contains("verify: " + variable + ": ", reason);
    assertThat(result.status()).isEqualTo(3);
  }

  @Test
  void krewManifestHasUrlAndChecksumOfEachArchive(@TempDir Path directory) throws Exception {
    Files.writeString(directory.resolve("etcd-probe-0.2.0-linux-x86-64.tar.gz"), "abc");
    Files.writeString(directory.resolve("etcd-probe-0.2.0-linux-aarch64.tar.gz"), "");

    Tool.Result result =
        Tool.run("env", "GITHUB_REPOSITORY=a/b", "../build/krew-manifest", "" + directory, "0.2.0");

    JsonNode spec = Yaml.documents(result.output()).getFirst().path("spec");
    assertThat(spec.findValuesAsText("arch")).containsExactly("amd64", "arm64");
    assertThat(spec.findValuesAsText("sha256"))
        .containsExactly(
            "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad",
            "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855");
    assertThat(spec.at("/platforms/1/uri").asText())
        .endsWith("/a/b/releases/download/v0.2.0/etcd-probe-0.2.0-linux-aarch64.tar.gz");
  }

  @Test
  void archiveHasPluginAndNoLinksBecauseKrewRefusesThem() throws Exception {
    Path archive = ImageIT.archive(Tool.distribution());

    assertThat(Tool.run("tar", "-tvzf", archive.toString()).output().lines())
        .allMatch(entry -> entry.matches("[-d].*"))
        .anyMatch(entry -> entry.matches("-rwx.*/bin/kubectl-etcd_probe"));
  }
}
