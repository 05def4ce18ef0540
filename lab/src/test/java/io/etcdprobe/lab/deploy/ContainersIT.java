package io.etcdprobe.lab.deploy;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.FreePorts;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds the container images with podman and runs them against real members. */
@Nightly
class ContainersIT {

  /** The sidecar image that the manifests refer to. */
  private static final String SIDECAR = "registry.example.com/etcd-probe:0.2.0";

  /** The etcd image that kubeadm's manifest refers to. */
  private static final String ETCD = "registry.k8s.io/etcd:3.5.16-0";

  private static final int USER = 65532;

  /** The node's address in this test. It replaces 10.0.0.1 in kubeadm's manifest. */
  private static final String NODE = "127.0.0.2";

  private static final String PROBES = "etcd_probe_disk_probe_state{state=\"running\",} 1.0";
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir private static Path directory;
  private static Podman podman;

  @BeforeAll
  static void build() throws Exception {
    Require.root();
    Require.programs("podman", "catatonit", "etcd", "openssl", "ldd");
    ImageIT.archive(Tool.distribution());
    List<String> libraries = ImageIT.libraries(Tool.distribution());
    List<String> bases = ImageIT.images();
    podman = new Podman(Files.createDirectory(directory.resolve("podman")));
    podman.makeBaseImage(
        bases.get(0),
        libraries,
        "sh cat chmod cp env grep gzip ln mkdir mv rm sed stat tar tr uname".split(" "));
    podman.makeBaseImage(bases.get(1), libraries);
    podman.makeBaseImage(ETCD, libraries, "etcd");
    build("sidecar", SIDECAR);
    build("tool", "tool");
  }

  private static void build(String stage, String image) throws Exception {
    // The stand-ins for the base images have other digests.
    String text = Files.readString(Path.of("../examples/docker/Dockerfile"));
    Path file =
        Files.writeString(directory.resolve("Dockerfile"), text.replaceAll("@sha256:\\w+", ""));
    podman.run(
        "build",
        "--isolation=chroot",
        "--pull=never",
        "--layers",
        "--file=" + file,
        "--target=" + stage,
        "--tag=" + image,
        "..");
  }

  @AfterEach
  void end() throws Exception {
    podman.removeContainers();
  }

  @AfterAll
  static void remove() throws Exception {
    if (podman != null) {
      podman.close();
    }
  }

  @Test
  void commandLineImageMeasuresDisk() throws Exception {
    Path mounted = mounted();

    start("tool", "tool", mounted, "disk", "--duration=1s", "/mounted");

    podman.run("wait", "tool");
    assertThat(podman.run("logs", "tool")).contains("Measured /mounted", "fsync median");
    assertThat(mounted).isEmptyDirectory();
  }

  @Test
  void sidecarImageWatchesMemberAndProbesItsDisk() throws Exception {
    watch(
        SIDECAR,
        List.of("--config=/mounted/one.yaml", "--probe-dir=/mounted"),
        "etcd_probe_member_reachable{member=\"m1\",} 1.0",
        PROBES);
  }

  private static void watch(String image, List<String> options, String... metrics)
      throws Exception {
    Path mounted = mounted();
    String address = "127.0.0.1:" + FreePorts.one();
    List<String> arguments = new ArrayList<>(List.of("sidecar", "--listen=" + address));
    arguments.addAll(options);
    try (EtcdMember member =
        EtcdMember.prepare(EtcdBuild.onPath(), Files.createTempDirectory(directory, "member"))) {
      member.start();
      Files.writeString(mounted.resolve("one.yaml"), "endpoints: " + member.url());
      start("watch", image, mounted, arguments.toArray(String[]::new));
      awaitMetrics("watch", address, metrics);
      podman.run("stop", "--time=20", "watch");
    }

    checkEnded("watch");
    assertThat(mounted).isDirectoryNotContaining(file -> !file.endsWith("one.yaml"));
  }

  @Test
  void runsAsStaticPodAlongsideKubeadmEtcd() throws Exception {
    watchNode(
        "etcd-probe",
        Files.readString(KubernetesIT.ETCD_POD),
        Files.readString(Path.of("../examples/kubernetes/static-pod/etcd-probe.yaml")));
  }

  @Test
  void runsInsideKubeadmEtcdPod() throws Exception {
    watchNode("etcd", KubernetesIT.etcdWithSidecar());
  }

  /**
   * Starts the pods of a simulated node and checks that the sidecar reports metrics and stops
   * cleanly.
   *
   * @param pod the name of the pod that contains the sidecar
   * @param manifests the manifests of the node's pods
   */
  private static void watchNode(String pod, String... manifests) throws Exception {
    Path node = Files.createTempDirectory(directory, "node");
    // The static pod expects that etcd has already created its data directory.
    Path data = node.resolve("var/lib/etcd");
    Files.createDirectories(data.resolve("member"));
    Files.createDirectories(node.resolve("sys/fs/cgroup"));
    // Unlike containerd, podman does not create a hostPath that has no type.
    Files.createDirectories(node.resolve("var/lib/etcd-probe"));
    Certificates.makeAsKubeadm(
        Files.createDirectories(node.resolve("etc/kubernetes/pki/etcd")), NODE);
    // Use free ports, because the default ports of etcd and the sidecar may be in use on this
    // machine.
    Map<String, Integer> ports = new HashMap<>();
    for (String manifest : manifests) {
      podman.play(
          Pattern.compile("\\b(2379|238[01]|9579)\\b")
              .matcher(manifest)
              .replaceAll(
                  port -> "" + ports.computeIfAbsent(port.group(), unused -> FreePorts.one()))
              .replace("10.0.0.1", NODE),
          node);
    }
    String container = pod + "-etcd-probe";
    awaitMetrics(
        container,
        NODE + ":" + ports.get("9579"),
        "etcd_probe_member_reachable{member=\"node1\",} 1.0",
        PROBES);

    podman.run("pod", "stop", "--time=20", pod);

    checkEnded(container);
    assertThat(data).isDirectoryNotContaining(file -> !file.endsWith("member"));
    assertThat(node.resolve("var/lib/etcd-probe/history")).isNotEmptyDirectory();
  }

  /** Creates a directory that is owned by the user that the images run as. */
  private static Path mounted() throws IOException {
    Path mounted = Files.createTempDirectory(directory, "mounted");
    Files.setAttribute(mounted, "unix:uid", USER);
    return mounted;
  }

  /** Starts a container with the options shown in examples/docker/README.md. */
  private static void start(String name, String image, Path mounted, String... arguments)
      throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(
                "run",
                "--detach",
                "--name=" + name,
                "--network=host",
                "--read-only",
                "--cap-drop=ALL",
                "--security-opt=no-new-privileges",
                "--volume=" + mounted + ":/mounted",
                image));
    command.addAll(List.of(arguments));
    podman.run(command.toArray(String[]::new));
  }

  private static void awaitMetrics(String container, String address, String... lines)
      throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + address + "/metrics"))
            .timeout(TIMEOUT)
            .build();
    try (HttpClient http = HttpClient.newHttpClient()) {
      await("the metrics")
          .atMost(TIMEOUT)
          .ignoreExceptionsInstanceOf(ConnectException.class)
          .untilAsserted(() ->
              assertThat(http.send(request, HttpResponse.BodyHandlers.ofString()).body().lines())
                  .contains(lines));
    } catch (ConditionTimeoutException late) {
      throw new AssertionError(podman.run("logs", container), late);
    }
  }

  private static void checkEnded(String container) throws Exception {
    assertThat(podman.run("inspect", "--format={{.State.ExitCode}}", container)).isEqualTo("0");
    assertThat(podman.run("logs", container)).contains("etcd-probe: shutting down");
  }
}
