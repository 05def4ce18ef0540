package io.etcdprobe.core.common.installation;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.installation.Installation.Trait;
import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where.Role;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Remedies;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ControlPlaneCallTest {

  private static final String LOG_ON_NODE =
      "sudo sh -c tail -n 50 /var/log/pods/kube-system_etcd-*/etcd/*.log on cp-2";

  private static final Map<String, String> NODES =
      Map.of("cp-1", "cp-1", "cp-2", "cp-2", "cp-3", "cp-3");
  private static final String EXEC = "kubectl exec -it -n kube-system ";
  private static final String CHECK = " -c etcd-probe -- etcd-probe check";
  private static final String FIND =
      "$( kubectl get pods -o name -n kube-system -l app.kubernetes.io/name=etcd-probe"
          + " --field-selector spec.nodeName=%s )";

  private static final Installation WITH_CHART =
      plugin(
          ControlPlane.throughApiServer(
              NODES, Map.of("cp-1", "probe-a", "cp-3", "probe-c"), ContainerRuntime.OTHER));
  private static final Installation WITHOUT_CHART =
      plugin(ControlPlane.throughApiServer(NODES, Map.of(), ContainerRuntime.OTHER));
  private static final Installation DIRECT =
      plugin(ControlPlane.withoutApiServer(ContainerRuntime.CONTAINERD));
  private static final Installation IN_POD = pod(Shell.User.ROOT, "probe-a", "cp-1", "cp-1");
  private static final Installation SIDECAR = pod(Shell.User.SERVICE, "probe-a", "cp-1", "cp-1");

  private static Installation plugin(ControlPlane plane) {
    Shell shell = Shell.UNKNOWN.throughKubectl(Shell.Plugin.NONE).withControlPlane(plane);
    return Installation.throughKubectl("", "etcd-cp-1", shell).with(Trait.NO_CREDENTIALS, true);
  }

  private static Installation pod(Shell.User user, String pod, String node, String member) {
    Shell shell =
        new Shell(user, _ -> false, Shell.PROGRAM, Shell.RUNBOOK, List.of(), Map.of())
            .withControlPlane(
                ControlPlane.inPod("kube-system", pod, node, ContainerRuntime.CONTAINERD));
    Trusted none = new Trusted("");
    return new Installation(
            InstallationKind.KUBEADM, "default", none, List.of(), null, none, "", false, shell)
        .measuring(member, List.of());
  }

  private static List<String> commands(Installation here, Step... steps) {
    List<Step> fitted = here.fit(List.of(steps));
    assertThat(here.fit(fitted)).as("fitted again").isEqualTo(fitted);
    return fitted.stream()
        .filter(step -> !step.command().isEmpty())
        .map(step ->
            String.join(" ", step.command())
                + (step.node() == null ? "" : " on " + step.node().text()))
        .toList();
  }

  @ParameterizedTest
  @EnumSource(Cause.class)
  void neverExpectsTheProgramOnANode(Cause cause) {
    for (Installation here : List.of(WITH_CHART, WITHOUT_CHART, DIRECT, IN_POD, SIDECAR)) {
      for (String member : List.of("cp-1", "cp-2", "cp-2 and cp-3")) {
        assertThat(commands(here, cause.advice(member).toArray(Step[]::new)))
            .noneMatch(command -> command.matches("(.*&& )?(sudo )?etcd-probe .*"));
      }
    }
  }

  @ParameterizedTest
  @EnumSource(Cause.class)
  void needsNoKubectlDuringAnOutage(Cause cause) {
    for (Installation here : List.of(DIRECT, IN_POD, SIDECAR)) {
      assertThat(commands(here.during(Set.of(), true), cause.advice("cp-2").toArray(Step[]::new)))
          .noneMatch(command -> command.contains("kubectl"));
    }
  }

  @Test
  void namesThePodOfTheMembersNode() {
    assertThat(commands(WITH_CHART, Step.check("Look", "cp-3")))
        .containsExactly(EXEC + "probe-c" + CHECK);
    assertThat(commands(SIDECAR, Step.check("Look", "cp-1"), Step.check("Look", "cp-3")))
        .containsExactly(EXEC + "probe-a" + CHECK, EXEC + FIND.formatted("cp-3") + CHECK);
  }

  @Test
  void derivesTheNameOfAStaticPod() {
    Installation here = pod(Shell.User.ROOT, "etcd-probe-cp-1", "cp-1", "cp-1");

    assertThat(commands(here, Step.check("Look", "cp-2 and cp-3")))
        .containsExactly(EXEC + "etcd-probe-cp-2" + CHECK, EXEC + "etcd-probe-cp-3" + CHECK);
  }

  @ParameterizedTest
  @CsvSource({
    "a-0a1b2c3d, b-4e5f6a7b, spec.nodeName=b )",
    "a,          b-4e5f6a7b, spec.nodeName=b-4e5f6a7b )",
    "default,    b,          spec.nodeName=b )",
    "etcd1,      etcd2,      xargs",
    "a,          b=c,        xargs"
  })
  void findsANodeOnlyIfMembersAreNamedAfterNodes(String local, String other, String expected) {
    assertThat(commands(pod(Shell.User.ROOT, "probe", "a", local), Step.check("Look", other)))
        .singleElement()
        .asString()
        .contains(expected);
  }

  @Test
  void looksAtTheNodeOfAMissingMemberFirst() {
    assertThat(commands(IN_POD.during(Set.of("cp-2"), false), Step.check("Look", "cp-2")))
        .containsExactly(
            "kubectl get node cp-2", EXEC + FIND.formatted("cp-2") + CHECK, LOG_ON_NODE);
  }

  @Test
  void advisesNoCommandThatHasJustRun() {
    assertThat(commands(IN_POD, Step.check("Look", "cp-1")))
        .containsExactly("kubectl logs --tail 50 -n kube-system etcd-cp-1");
    assertThat(commands(WITH_CHART, Step.check("Look", Role.EACH_MEMBER))).isEmpty();
    assertThat(commands(WITH_CHART, Step.readLog("Look", "cp-2")))
        .containsExactly("kubectl etcd-probe explain");
    assertThat(commands(WITH_CHART.with(Trait.EXPLAINED, true), Step.readLog("Look", "cp-2")))
        .containsExactly("kubectl describe node cp-2", LOG_ON_NODE);
  }

  @Test
  void usesTheCredentialsOfASidecar() {
    assertThat(commands(WITH_CHART, Step.run("Look", "sudo etcd-probe top")))
        .containsExactly(EXEC + "probe-a -c etcd-probe -- etcd-probe top");
  }

  @Test
  void goesThroughTheContainerRuntimeDuringAnOutage() {
    assertThat(commands(SIDECAR.during(Set.of(), true), Step.check("Look", "cp-1")))
        .singleElement()
        .asString()
        .startsWith("sudo ctr -n k8s.io task exec")
        .endsWith("etcd-probe check on cp-1");
  }

  @Test
  void reachesTheSidecarFromACommandThatAlsoNeedsTheNode() {
    Step both = Step.run("Block it", "sudo etcd-probe can-stop cp-3 && sudo ss -K").on("cp-3");

    assertThat(commands(IN_POD, both))
        .singleElement()
        .asString()
        .startsWith("sudo ctr")
        .endsWith("etcd-probe can-stop cp-3 && sudo ss -K on cp-3");
    assertThat(commands(WITH_CHART, both)).singleElement().asString().startsWith("sudo crictl");
  }

  @Test
  void saysThatAHostCommandNeedsTheNode() {
    assertThat(commands(IN_POD, Step.run("Look", HostCommand.FREE_SPACE)))
        .containsExactly("df -h on cp-1");
  }

  private static Step[] load(String pod) {
    Contributor writer =
        new Contributor(
            Contributor.Use.DISK_WRITES, null, null, null, null, pod, 3e7, null, null, null);
    return Remedies.load("cp-3", List.of(writer)).toArray(Step[]::new);
  }

  @Test
  void showsAndMovesAPodThatSlowsTheDisk() {
    Stream.of(WITH_CHART, IN_POD)
        .forEach(here ->
            assertThat(commands(here, load("batch/export")))
                .containsExactly(
                    "kubectl describe pod -n batch export",
                    "kubectl cordon cp-3 && kubectl delete pod -n batch --field-selector"
                        + " metadata.name=export,spec.nodeName=cp-3",
                    "kubectl uncordon cp-3"));
  }

  @Test
  void movesNoSystemPodAndNoPodWithAnInvalidName() {
    assertThat(commands(WITH_CHART, load("kube-system/kube-apiserver-cp-3")))
        .containsExactly("kubectl describe pod -n kube-system kube-apiserver-cp-3");
    assertThat(commands(WITH_CHART, load("batch/a,b"))).isEmpty();
  }
}
