package io.etcdprobe.cli;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.cli.settings.RecordingOptions;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Programs;
import io.etcdprobe.testing.RecordBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the kubectl plugin on real members. A script stands in for kubectl, because a port-forward
 * needs a kubelet. lab/e2e/pods tests the real one.
 */
class KubectlPluginIT {

  /** Prints the file that is named after the request. A tunnel is just the member's own port. */
  private static final String KUBECTL =
      """
      #!/bin/sh
      cd "${0%/*}"
      while case $1 in --context | --kubeconfig) shift ;; --*) ;; *) false ;; esac; do shift; done
      case $1 in get | port-forward) name=${3#*/} ;; logs) name=$2.log ;; config) name=$1 ;; esac
      [ ! -e "$1-$name.hangs" ] || exec sleep 600
      [ ! -e "$1-$name.error" ] || { cat "$1-$name.error" >&2; exit 1; }
      [ "$1" = port-forward ] || exec cat "$name"
      echo $$ >>tunnels
      : >"$name.asked"
      echo "Forwarding from 127.0.0.1:$(cat "$name.port") -> 2379"
      exec sleep 600
      """;

  private static final String CONTAINER =
      """
      {"name": "etcd", "image": "example.org/bitnami/etcd:3.5.30",
       "env": [{"name": "ETCD_NAME", "value": "%s"}%s],
       "volumeMounts": [{"name": "data", "mountPath": "/bitnami/etcd"}],
       "resources": {"limits": {"memory": "192Mi"}}}\
      """;

  private static final String PASSWORD =
      """
      , {"name": "ETCD_ROOT_PASSWORD", "valueFrom": {"secretKeyRef": {"name": "login", "key": "root"}}}\
      """;

  private static final String READY = "\"ready\": true, \"state\": {\"running\": {}}";

  @TempDir private Path scratch;

  @TempDir(factory = MemoryDirectory.class)
  private Path data;

  @AutoClose private EtcdCluster cluster;

  private final List<String> states = new ArrayList<>(List.of(READY, READY, READY));
  private String variables = "";

  /** Writes the script into a directory, from which it also reads its responses. */
  static void installKubectl(Path directory) throws Exception {
    // If this process wrote the file, a concurrent fork could keep it open, and it would not run.
    Programs.run(
        new ProcessBuilder(
            "sh",
            "-c",
            "printf %s \"$1\" | install /dev/stdin \"$0\"",
            directory + "/kubectl",
            KUBECTL));
  }

  @BeforeEach
  void describeTheStatefulSet() throws Exception {
    installKubectl(scratch);
    statefulSets("etcd");
    for (int i = 0; i < 3; i++) {
      write("etcd-" + i + ".port", "1");
    }
    write("persistentvolumeclaims", "{\"items\": []}");
  }

  private void startMembers() throws Exception {
    EtcdBuild.onPath().require();
    cluster = new EtcdCluster(data, 3);
    cluster.lead(0);
    for (int i = 0; i < 3; i++) {
      write("etcd-" + i + ".port", String.valueOf(cluster.member(i).endpoint().getPort()));
      Files.createSymbolicLink(scratch.resolve("etcd-" + i + ".log"), cluster.member(i).log());
    }
  }

  @Concurrent
  @Test
  void usesThePasswordOfThePodAndLeavesNoTunnel() throws Exception {
    startMembersWithPassword();

    Result result = plugin("check", "-n", "shop", "--since=0s", "--timeout=30s");

    assertThat(result.text()).contains("in statefulset/etcd (namespace shop)", "3 of 3 ready");
    assertThat(result.errLines()).singleElement().asString().contains("secret/login");
    assertThat(result.out() + result.err()).doesNotContain("s3cret");
    awaitNoTunnel();
  }

  @Concurrent
  @Test
  void ranksTheMembersFromTheirCounters() throws Exception {
    startMembers();

    Result result = plugin("risk", "-n", "shop", "--timeout=30s");

    assertThat(result.text())
        .contains("fsync mean", "m1", "m2", "m3", "The members' counters cover");
    awaitNoTunnel();
  }

  @Concurrent
  @Test
  void replaysARunWithoutKubectlAndRecordsNoPassword() throws Exception {
    startMembersWithPassword();
    cluster.member(2).kill();
    states.set(2, exited("OOMKilled"));
    Path trace = scratch.resolve("trace");

    Result live =
        plugin("check", "-n", "shop", "--timeout=30s", "--duration=4s", "--trace=" + trace);

    assertThat(live.status()).as("%s", live).isIn(1, 2);
    assertThat(trace).content().doesNotContain("s3cret", "czNjcmV0");
    assertThat(ProbeProcess.inside("check", "--replay=" + trace))
        .isEqualTo(
            RecordBuilder.from(live)
                .with("err", RecordingOptions.REPLAY_WARNING + "\n" + live.err())
                .build());
  }

  @Nightly
  @ResourceLock(Concurrent.MACHINE)
  @Test
  void reportsAHealthySetWithAuthenticationAsOk() throws Exception {
    startMembersWithPassword();

    Result result = plugin("check", "-n", "shop", "--since=0s");

    assertThat(result.status()).as("%s", result).isZero();
    assertThat(result.text()).contains("3 of 3 members up", "no alarms");
  }

  private void startMembersWithPassword() throws Exception {
    startMembers();
    cluster.member(0).ctl("user", "add", "root:s3cret");
    cluster.member(0).ctl("user", "grant-role", "root", "root");
    cluster.member(0).ctl("auth", "enable");
    variables = PASSWORD;
    write("login", "{\"data\": {\"root\": \"czNjcmV0\"}}");
  }

  @Nightly
  @Concurrent
  @Test
  void namesAnOomKillAndRaisesOnlyThatPodsLimit() throws Exception {
    startMembers();
    cluster.member(2).kill();
    states.set(2, exited("OOMKilled"));

    Result result = plugin("check", "statefulset/etcd", "--context=prod", "--since=0s");

    assertThat(result.status()).isIn(1, 2);
    assertThat(result.text().replace("\\ ", ""))
        .contains(
            "m3: out of memory",
            "memory limit is now 192Mi",
            "kubectl --context prod patch pod --namespace shop etcd-2 --subresource resize",
            "\"memory\":\"512Mi\"")
        .doesNotContain("sudo");
  }

  @Concurrent
  @Test
  void doesNotHedgeAnOutageThatKubernetesConfirms() throws Exception {
    states.replaceAll(_ -> exited("OOMKilled"));

    Result result = plugin("check", "-n", "shop", "--since=0s");

    assertThat(result.status()).isEqualTo(2);
    assertThat(result.text())
        .contains("CRITICAL Quorum 0 of 3 members run", "Too few members are available");
  }

  @Nightly
  @Concurrent
  @Test
  void quotesWhyAPodCannotStart() throws Exception {
    startMembers();
    cluster.member(2).kill();
    cluster.member(2).restart("--quota-backend-bytes=8Gi");
    await("etcd has exited").until(() -> !cluster.member(2).alive());
    states.set(2, exited("Error"));

    Result result = plugin("check", "-n", "shop", "--since=0s");

    assertThat(result.text()).contains("m3: invalid configuration", "8Gi", "kubectl set env");
  }

  @Nightly
  @Concurrent
  @Test
  void blamesNoMemberForATunnelThatHangs() throws Exception {
    startMembers();
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      write("etcd-2.port", String.valueOf(silent.getLocalPort()));

      Result result = plugin("check", "-n", "shop", "--since=0s");

      assertThat(result.status()).as(result.out()).isEqualTo(3);
      assertThat(result.text())
          .contains("possibly because of the port-forward")
          .doesNotContain("member down");
    }
  }

  @Concurrent
  @Test
  void endsItsTunnelsWhenItIsKilled() throws Exception {
    startMembers();
    ProbeProcess watch = start("watch", "-n", "shop");
    watch.until("it has a result", () -> !watch.printed().isEmpty());

    watch.signal("KILL");

    awaitNoTunnel();
  }

  @Concurrent
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          get-pods            | Error from server (Forbidden): pods is forbidden: User "a" cannot list resource "pods" in API group "" in the namespace "shop" | permission to list pods in namespace shop
          port-forward-etcd-1 | error: error upgrading connection: pods "etcd-1" is forbidden: User "a" cannot create resource "pods/portforward" in API group "" in the namespace "shop" | permission to create pods/portforward
          get-statefulsets    | The connection to the server 192.0.2.1:6443 was refused - did you specify the right host or port? | cannot reach the API server
          """)
  void explainsAFailureOfKubectlInOneLine(String request, String error, String expected)
      throws Exception {
    write(request + ".error", error);

    assertRefuses(expected, "check", "-n", "shop");
  }

  @Concurrent
  @Test
  void listsTheChoices() throws Exception {
    assertRefuses("no statefulset/db. Pass statefulset/etcd.", "check", "-n", "shop", "sts/db");
    assertRefuses("is not a StatefulSet", "top", "deployment/etcd");
    assertRefuses("name the member: m1 or m2 or m3", "can-stop", "sts/etcd");
    assertRefuses("--endpoints", "check", "--endpoints=127.0.0.1:1");
    statefulSets("etcd", "other");
    assertRefuses("Pass statefulset/etcd or statefulset/other.", "defrag", "-nshop");
  }

  @ParameterizedTest
  @ValueSource(strings = {"check", "risk", "watch", "top", "explain", "can-stop", "defrag"})
  void helpFitsOneScreenAndHasOnlyWhatAppliesToPods(String command) {
    Result help = ProbeProcess.inside("kubectl", command, "--help");

    assertThat(help.out().lines())
        .hasSizeLessThanOrEqualTo(24)
        .allMatch(line -> line.length() <= 80);
    assertThat(ProbeProcess.inside("kubectl", command, "--help-all").out())
        .contains("kubectl etcd-probe " + command + " -n milvus", "--context", "--kubeconfig")
        .doesNotContain("sudo", "--endpoints", "--sidecar", "--prometheus");
  }

  private void assertRefuses(String reason, String... arguments) throws Exception {
    Result result = plugin(arguments);

    assertThat(result.errLines()).singleElement().asString().contains(reason);
    assertThat(result.out()).isEmpty();
    assertThat(result.status()).isEqualTo(3);
  }

  private void awaitNoTunnel() throws IOException {
    List<String> started = Files.readAllLines(scratch.resolve("tunnels"));
    assertThat(started).hasSizeGreaterThanOrEqualTo(3);
    // A process that has exited has no command line, even if nobody has reaped it.
    await("the tunnels have ended")
        .until(() ->
            started.stream()
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                .noneMatch(process -> process.info().commandLine().orElse("").contains("sleep")));
  }

  private static String exited(String reason) {
    return "\"restartCount\": 4, \"state\": {\"waiting\": {}}, \"lastState\": {\"terminated\":"
        + " {\"reason\": \"%s\", \"exitCode\": 1, \"finishedAt\": \"%s\"}}"
            .formatted(reason, Instant.now());
  }

  private void statefulSets(String... names) throws IOException {
    String set =
        """
        {"metadata": {"name": "%s", "namespace": "shop"},
         "spec": {"replicas": 3, "template": {"spec": {"containers": [%s]}}}}\
        """;
    items(
        "statefulsets",
        Stream.of(names).map(name -> set.formatted(name, CONTAINER.formatted("", ""))));
  }

  private Result plugin(String... arguments) throws Exception {
    return start(arguments).await();
  }

  private ProbeProcess start(String... arguments) throws Exception {
    String pod =
        """
        {"metadata": {"name": "etcd-%1$d", "namespace": "shop", "uid": "u%1$d"},
         "spec": {"nodeName": "node-%1$d", "containers": [%2$s],
                  "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data-etcd-%1$d"}}]},
         "status": {"containerStatuses": [{"name": "etcd", %3$s}]}}\
        """;
    items(
        "pods",
        IntStream.range(0, 3)
            .mapToObj(i ->
                pod.formatted(i, CONTAINER.formatted("m" + (i + 1), variables), states.get(i))));
    return launch(arguments);
  }

  private ProbeProcess launch(String... arguments) throws Exception {
    return ProbeProcess.start(
        scratch,
        // Signals go to the first child.
        List.of(
            "sh",
            "-c",
            "\"$@\"; exit",
            "sh",
            "env",
            "PATH=" + scratch + ":" + System.getenv("PATH"),
            "XDG_CACHE_HOME=" + scratch),
        Stream.concat(Stream.of("kubectl"), Stream.of(arguments)).toArray(String[]::new));
  }

  private void items(String name, Stream<String> items) throws IOException {
    write(name, items.collect(Collectors.joining(",", "{\"items\": [", "]}")));
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(scratch.resolve(name), text + "\n");
  }

  @Concurrent
  @ParameterizedTest
  @CsvSource({"kube-system, true", "tenant, false"})
  void asksASidecarOfTheControlPlaneOnlyInItsNamespace(String namespace, boolean asked)
      throws Exception {
    String pod =
        """
        {"metadata": {"name": "%1$s", "namespace": "%2$s", "uid": "%1$s"},
         "spec": {"nodeName": "m1", "hostNetwork": true, "containers": [{"name": "%1$s"}]},
         "status": {"containerStatuses": [{"name": "%1$s", %3$s}]}}\
        """;
    items(
        "pods",
        Stream.of(
            pod.formatted("etcd", "kube-system", READY),
            pod.formatted("etcd-probe", namespace, READY)));
    write("etcd.port", "1");
    write("etcd-probe.port", "1");

    launch("can-stop", "m1").await();

    assertThat(Files.exists(scratch.resolve("etcd-probe.asked"))).isEqualTo(asked);
  }
}
