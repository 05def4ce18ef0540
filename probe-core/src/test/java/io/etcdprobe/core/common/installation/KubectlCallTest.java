package io.etcdprobe.core.common.installation;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KubectlCallTest {

  private static List<String> commands(String statefulSet, Step... steps) {
    Shell shell =
        Shell.UNKNOWN
            .connected(List.of("--cacert", "ca.crt"), Map.of("ETCDCTL_USER", "root"))
            .throughKubectl(new Shell.Plugin(List.of("--context", "prod"), List.of("-n", "shop")));
    Installation pods = Installation.throughKubectl(statefulSet, "etcd-2", shell);
    List<Step> fitted = pods.fit(List.of(steps));
    assertThat(pods.fit(fitted)).as("fitted again").isEqualTo(fitted);
    return fitted.stream()
        .map(step ->
            String.join(" ", step.command())
                + (step.node() == null ? "" : " on " + step.node().text()))
        .toList();
  }

  @Test
  void saysThatAnotherUserThanRootMayNotChangeTheCluster() {
    Shell shell =
        Shell.UNKNOWN
            .connected(List.of(), Map.of("ETCDCTL_USER", "etcd-probe"))
            .throughKubectl(new Shell.Plugin(List.of(), List.of()));
    List<Step> steps =
        List.of(Step.etcdctl("List", "member list"), Step.etcdctl("Disarm", "alarm disarm"));

    assertThat(Installation.throughKubectl("shop/etcd", "etcd-2", shell).fit(steps))
        .extracting(step -> step.text().contains("root role"))
        .containsExactly(false, true);
  }

  @Test
  void runsOurCommandsThroughThePluginOnTheSameCluster() {
    assertThat(
            commands(
                "shop/etcd",
                Step.run("Defragment", "sudo etcd-probe defrag --compact"),
                Step.run("Ask", "sudo etcd-probe can-stop").on("etcd-1"),
                Step.run("See why", "sudo etcd-probe explain -v")))
        .containsExactly(
            "kubectl etcd-probe defrag --compact --context prod -n shop --cacert ca.crt",
            "kubectl etcd-probe can-stop --context prod -n shop --cacert ca.crt etcd-1",
            "kubectl etcd-probe explain -v --context prod -n shop");
  }

  @Test
  void givesTheOptionsToOurCommandAndNotToTheOneAfterIt() {
    assertThat(commands("shop/etcd", Step.run("Ask", "sudo etcd-probe check | tail -n 1")))
        .containsExactly(
            "kubectl etcd-probe check --context prod -n shop --cacert ca.crt | tail -n 1");
  }

  @Test
  void takesNoMemberNameForASubcommand() {
    assertThat(
            commands("shop/etcd", Step.run("Ask", "sudo etcd-probe can-stop").reported("explain")))
        .containsExactly(
            "kubectl etcd-probe can-stop explain --context prod -n shop --cacert ca.crt");
  }

  @Test
  void runsEtcdctlInAPodThatIsUpAndLetsItAskForThePassword() {
    assertThat(commands("shop/etcd", Step.etcdctl("List them", "member list")))
        .containsExactly(
            "kubectl --context prod exec -it --namespace shop etcd-2 -- etcdctl --user root member"
                + " list");
  }

  @Test
  void namesNodeCommandsOnlyForTheControlPlane() {
    Step space = Step.run("Free space. To see the volumes", HostCommand.FREE_SPACE).on("etcd-1");

    assertThat(commands("shop/etcd", space)).containsExactly("");
    assertThat(commands("", space, Step.check("Measure it", "cp-1")))
        .containsExactly(
            "df -h on etcd-1", "kubectl etcd-probe explain --context prod -n shop", "");
  }

  @Test
  void dropsARerunOnTheNodeByItsActionAndNotByItsWords() {
    Step rerun = Step.of("Repeat this there.").as(Step.Action.RERUN_ON_NODE);

    assertThat(commands("shop/etcd", rerun)).isEmpty();
    assertThat(commands("", rerun)).hasSize(1);
    assertThat(commands("shop/etcd", Step.of("It ran with sudo before."))).hasSize(1);
  }
}
