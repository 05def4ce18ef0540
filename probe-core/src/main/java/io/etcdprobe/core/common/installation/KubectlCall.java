package io.etcdprobe.core.common.installation;

import io.etcdprobe.core.common.installation.Call.Subcommand;
import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns steps into commands for someone who has only kubectl. */
record KubectlCall(Installation here) {

  private static final String KUBECTL = "kubectl";

  /** Returns whether a step's command starts with kubectl. */
  static boolean runs(Step step) {
    return step.command().indexOf(KUBECTL) == 0;
  }

  /** Returns the steps that replace one. Returns none if nothing useful is left of it. */
  List<Step> fit(Step given) {
    Step step = here.shell().fillRunbook(given);
    List<Call> calls = Call.parse(step.command());
    ControlPlane plane = here.controlPlane().orElse(null);
    if (calls.isEmpty()) {
      return plane == null && step.action() == Step.Action.RERUN_ON_NODE
          ? List.of()
          : List.of(step);
    }
    Call first = calls.getFirst();
    if (first.program().equals(KUBECTL)) {
      return plane != null && plane.apiServerDown() && !first.has(Shell.PROGRAM)
          ? step.withoutCommand().stream().toList()
          : List.of(withContext(step));
    }
    boolean denied =
        here.traits().contains(Installation.Trait.NO_CREDENTIALS) && first.needsRootRole();
    if (first.subcommand().isPresent() && pluginSuffices(step, plane, denied)) {
      String text = step.text() + (denied ? " (add your credentials)" : "");
      Step bare = new Step(text, step.command()).as(step.action());
      return List.of(everyCall(bare, call -> inPlugin(call, step.node())));
    }
    // The control plane's nodes can be logged in to, but those of an application often cannot.
    if (plane == null) {
      return step.withoutCommand().stream().toList();
    }
    ControlPlaneCall nodes = new ControlPlaneCall(here, plane);
    return calls.stream().allMatch(Call::isProbe)
        ? nodes.fit(step).stream().map(each -> runs(each) ? withContext(each) : each).toList()
        : List.of(nodes.onNode(step));
  }

  private static boolean pluginSuffices(Step step, @Nullable ControlPlane plane, boolean denied) {
    boolean changesNode =
        step.action() == Step.Action.FAIL_OVER
            || Call.parse(step.command()).stream().anyMatch(call -> call.sudo() && !call.isProbe());
    if (step.action() == Step.Action.CHECK || changesNode) {
      return false;
    }
    if (plane == null) {
      return true;
    }
    return !plane.inPod()
        && step.action() != Step.Action.READ_LOG
        && (plane.apiServerDown()
            ? step.action() == Step.Action.SHOW_TIMELINE
            : !denied || plane.sidecars().isEmpty());
  }

  private Step withContext(Step step) {
    return everyCall(step, this::inCluster).here();
  }

  static Step everyCall(Step step, UnaryOperator<Call> change) {
    return step.withCommand(Call.join(Call.parse(step.command()).stream().map(change).toList()));
  }

  /** Returns a call of etcd-probe as a call of the plugin, which has no local member. */
  private Call inPlugin(Call call, @Nullable Where node) {
    Subcommand subcommand = call.subcommand().orElse(null);
    if (subcommand == null) {
      return call;
    }
    Shell shell = here.shell();
    boolean lacksMember =
        subcommand == Subcommand.CAN_STOP
            && call.arguments().stream().skip(1).allMatch(word -> word.startsWith("-"));
    return call.append(shell.plugin().context())
        .append(shell.plugin().workload())
        .withDefaults(subcommand.connects() ? shell.options() : List.of())
        .append(lacksMember ? List.of(member(node)) : List.of())
        .through(List.of(KUBECTL))
        .withSudo(false);
  }

  private static String member(@Nullable Where node) {
    return node instanceof Where.Named(String name) && !name.contains(" ")
        ? Step.run("", "etcd-probe").reported(name).command().getLast()
        : "MEMBER";
  }

  /** Adds the user's --context and --kubeconfig, so that kubectl reaches the same cluster. */
  private Call inCluster(Call call) {
    List<String> context = here.shell().plugin().context();
    if (!call.program().equals(KUBECTL)) {
      return call;
    }
    boolean fitted = Collections.indexOfSubList(call.arguments(), context) >= 0;
    return (fitted ? call : call.prepend(context)).withSudo(false);
  }

  /**
   * Returns a step that runs etcdctl in a member's container.
   *
   * @param variables how etcdctl connects there. It asks for the password of a user
   */
  Step etcdctl(String text, Map<String, String> variables, List<String> arguments) {
    Step call =
        Step.run(text, "kubectl exec")
            .words(variables.containsKey("ETCDCTL_USER") ? "-it --namespace" : "--namespace")
            .value(
                new Trusted(here.kind() == InstallationKind.POD ? here.namespace() : "kube-system"))
            .value(new Trusted(here.etcdctl()))
            .words("-- etcdctl");
    call = EtcdctlCall.withOptions(call, variables);
    return call.withCommand(Stream.concat(call.command().stream(), arguments.stream()).toList());
  }
}
