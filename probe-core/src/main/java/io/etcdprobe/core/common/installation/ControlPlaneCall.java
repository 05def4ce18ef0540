package io.etcdprobe.core.common.installation;

import io.etcdprobe.core.common.installation.Call.Subcommand;
import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where;
import io.etcdprobe.core.common.text.Where.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the way to run etcd-probe for a node of a control plane: in its sidecar's pod, through its
 * container runtime, or not at all. {@link KubectlCall} adds the user's context afterward.
 */
record ControlPlaneCall(Installation here, ControlPlane plane) {

  private static final String CHART = "app.kubernetes.io/name=etcd-probe";

  private static final Set<Where> SEVERAL =
      Set.of(
          Role.EACH_MEMBER,
          Role.EACH_OTHER_MEMBER,
          Role.OTHER_MEMBERS,
          Role.ANOTHER_MEMBER,
          Role.THAT_MEMBER);

  private static final Step INSTALL =
      Step.of("To see inside the node, install etcd-probe's chart.");

  /** Returns the steps that replace one whose command only calls etcd-probe. */
  List<Step> fit(Step step) {
    if (plane.apiServerDown()) {
      return step.action() == Step.Action.READ_LOG ? readLog(step) : List.of(onNode(step));
    }
    return Step.concat(
        step.action() == Step.Action.READ_LOG ? readLog(step) : throughApiServer(step),
        withoutKubelet(step));
  }

  /**
   * Returns the way to the log of a member that may be down. Its node's API server is then down
   * too. kubeadm's kubelet asks that one to authorize kubectl's requests, so they soon fail.
   */
  private List<Step> withoutKubelet(Step step) {
    boolean looks = step.action() == Step.Action.READ_LOG || step.action() == Step.Action.CHECK;
    List<String> members = step.node() == null ? List.of(here.member()) : members(step);
    boolean down =
        !members.isEmpty()
            && (plane.absent().containsAll(members)
                || (step.action() == Step.Action.READ_LOG
                    && here.traits().contains(Installation.Trait.EXPLAINED)));
    Step log = Step.of("If the node is up but kubectl cannot reach it, read etcd's log");
    return looks && down && here.kind() == InstallationKind.KUBEADM
        ? List.of(onNode(InstallationKind.readPodLog(log).on(step.node())))
        : List.of();
  }

  private List<Step> throughApiServer(Step step) {
    List<Step> steps = new ArrayList<>();
    for (String member : members(step)) {
      String node = plane.node(member, here.member()).orElse("");
      if (!node.isEmpty() && plane.inPod() && plane.absent().contains(member)) {
        steps.add(
            Step.run("See whether the node is up", "kubectl get node").value(new Trusted(node)));
      }
      steps.addAll(node.isEmpty() ? inEach(step) : inSidecar(step, node, " (in NODE's pod)"));
    }
    if (steps.isEmpty()) {
      steps.addAll(
          step.node() != null && SEVERAL.contains(step.node())
              ? inEach(step)
              : inSidecar(step, anyNode(), ""));
    }
    return steps;
  }

  /** The plugin's options name files of the workstation, and a sidecar needs none. */
  private Call withOptions(Call call) {
    return plane.inPod() && call.subcommand().filter(Subcommand::connects).isPresent()
        ? call.withDefaults(here.shell().options())
        : call;
  }

  /**
   * Returns a step that needs a shell on a node, with that node named. There, only the container
   * runtime leads to etcd-probe.
   */
  Step onNode(Step given) {
    boolean chart = plane.inPod() || plane.apiServerDown() || !plane.sidecars().isEmpty();
    Step step = chart ? through(given, plane.runtime().enter(plane.namespace())) : given;
    if (step.node() != null) {
      return step;
    }
    return plane.inPod() ? step.on(plane.home()) : step.on(Role.CONTROL_PLANE);
  }

  private static List<String> members(Step step) {
    return step.node() instanceof Where.Named(String names)
        ? List.of(names.split(", | and "))
        : List.of();
  }

  private String anyNode() {
    return plane.inPod()
        ? plane.home()
        : plane.sidecars().keySet().stream().min(Comparator.naturalOrder()).orElse("");
  }

  private List<Step> inSidecar(Step step, String node, String place) {
    Optional<String> pod = plane.sidecar(node);
    if (pod.isEmpty() && !plane.inPod()) {
      return withoutSidecar(step);
    }
    Step exec = Step.run("", "kubectl exec -it -n").value(new Trusted(plane.namespace()));
    exec =
        pod.isPresent()
            ? exec.value(new Trusted(pod.get()))
            : listSidecars(exec.words("$("))
                .words("--field-selector")
                .value(new Trusted("spec.nodeName=" + node))
                .words(")");
    return List.of(inPod(step.withText(step.text() + place.replace("NODE", node)), exec));
  }

  /** The plugin has asked each sidecar already, so it repeats no check in all of them. */
  private List<Step> inEach(Step step) {
    if (!plane.inPod()) {
      return plane.sidecars().isEmpty()
          ? withoutSidecar(step)
          : step.action() == Step.Action.CHECK ? List.of() : inSidecar(step, anyNode(), "");
    }
    Step exec =
        listSidecars(Step.of(""))
            .words("| xargs -t -I POD kubectl exec -n")
            .value(new Trusted(plane.namespace()))
            .words("POD");
    return List.of(inPod(step.withText(step.text() + " (in each node's pod)"), exec));
  }

  private Step listSidecars(Step start) {
    return start
        .words("kubectl get pods -o name -n")
        .value(new Trusted(plane.namespace()))
        .words("-l")
        .value(new Trusted(CHART));
  }

  private Step inPod(Step step, Step exec) {
    return through(step, exec.words("-c etcd-probe --").command()).here();
  }

  private Step through(Step step, List<String> launcher) {
    return step.withCommand(
        Call.join(
            Call.parse(step.command()).stream()
                .map(call ->
                    call.isProbe() ? withOptions(call).withSudo(false).through(launcher) : call)
                .toList()));
  }

  private List<Step> withoutSidecar(Step step) {
    List<Step> instead =
        step.action() == Step.Action.CHECK
            ? readLog(step.withText("See what etcd logged"))
            : step.withoutCommand().stream().toList();
    return plane.sidecars().isEmpty() ? Step.concat(instead, List.of(INSTALL)) : instead;
  }

  /** A sidecar cannot read the logs. The plugin's explain can, unless it has just done so. */
  private List<Step> readLog(Step step) {
    Step bare = Step.of(step.text());
    if (here.kind() != InstallationKind.KUBEADM) {
      String where = step.node() == null ? plane.home() : step.node().text();
      return List.of(Step.of(step.text() + " in etcd's log on " + where + "."));
    }
    if (plane.apiServerDown()) {
      return List.of(onNode(InstallationKind.readPodLog(bare).on(step.node())));
    }
    List<String> nodes =
        (step.node() == null && plane.inPod() ? Stream.of(plane.home()) : nodes(step)).toList();
    if (plane.inPod()) {
      Step logs = bare.words("kubectl logs --tail 50 -n kube-system");
      return List.of(
          nodes.size() == 1
              ? logs.value(new Trusted("etcd-" + nodes.getFirst()))
              : logs.words("--prefix -l component=etcd"));
    }
    if (!here.traits().contains(Installation.Trait.EXPLAINED)) {
      return new KubectlCall(here).fit(bare.words("etcd-probe explain"));
    }
    Step describe = Step.run("See the node's conditions and events", "kubectl describe node");
    return nodes.stream().map(node -> describe.value(new Trusted(node))).toList();
  }

  private Stream<String> nodes(Step step) {
    return members(step).stream().flatMap(member -> plane.node(member, here.member()).stream());
  }
}
