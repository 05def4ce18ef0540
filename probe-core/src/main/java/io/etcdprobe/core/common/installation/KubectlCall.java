package io.etcdprobe.core.common.installation;

import io.etcdprobe.core.common.installation.Call.Subcommand;
import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where;
import io.etcdprobe.core.common.text.Where.Role;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns steps into commands for someone who has only kubectl. */
record KubectlCall(Installation here) {

  private static final String KUBECTL = "kubectl";

  /** Returns the step as it runs there. Returns empty if nothing useful is left of it. */
  Optional<Step> fit(Step given) {
    Step step = here.shell().fillRunbook(given);
    List<Call> calls = Call.parse(step.command());
    if (calls.isEmpty()) {
      return Optional.of(step)
          .filter(_ ->
              here.kind() != InstallationKind.POD || step.action() != Step.Action.RERUN_ON_NODE);
    }
    Call first = calls.getFirst();
    if (first.program().equals(KUBECTL)) {
      return Optional.of(everyCall(step, this::inCluster).here());
    }
    boolean denied =
        here.traits().contains(Installation.Trait.NO_CREDENTIALS) && needsCredentials(first);
    boolean needsNode =
        step.action() == Step.Action.CHECK
            || step.action() == Step.Action.FAIL_OVER
            || (denied && here.kind() == InstallationKind.KUBEADM);
    if (first.subcommand().isPresent() && !needsNode) {
      String text = step.text() + (denied ? " (add your credentials)" : "");
      Step bare = new Step(text, step.command()).as(step.action());
      return Optional.of(everyCall(bare, call -> inPlugin(call, step.node())));
    }
    // The control plane's nodes can be logged in to, but those of an application often cannot.
    if (here.kind() == InstallationKind.KUBEADM) {
      return Optional.of(step.node() == null ? step.on(Role.CONTROL_PLANE) : step);
    }
    return step.withoutCommand();
  }

  private static Step everyCall(Step step, UnaryOperator<Call> change) {
    return step.withCommand(Call.join(Call.parse(step.command()).stream().map(change).toList()));
  }

  private static boolean needsCredentials(Call call) {
    return call.subcommand()
        .filter(each ->
            each == Subcommand.TOP || each == Subcommand.DEFRAG || call.has("--move-leader"))
        .isPresent();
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
        .append(subcommand.connects() ? shell.options() : List.of())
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
