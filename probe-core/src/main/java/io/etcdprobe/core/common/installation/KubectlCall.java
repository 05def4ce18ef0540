package io.etcdprobe.core.common.installation;

import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where;
import io.etcdprobe.core.common.text.Where.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Turns steps into commands for someone who has only kubectl. The shell's options are those of the
 * plugin: kubectl's own, then the namespace and the target, then the credentials.
 */
record KubectlCall(Installation here) {

  private static final String KUBECTL = "kubectl";
  private static final Set<String> CLUSTER_OPTIONS = Set.of("--context", "--kubeconfig");

  /** Returns the step as it runs there. Returns empty if nothing useful is left of it. */
  Optional<Step> fit(Step given) {
    Step step = here.shell().fillRunbook(given);
    List<String> words = step.command().stream().dropWhile("sudo"::equals).toList();
    if (words.isEmpty()) {
      return Optional.of(step)
          .filter(_ ->
              here.kind() != InstallationKind.POD || step.action() != Step.Action.RERUN_ON_NODE);
    }
    if (words.getFirst().equals(KUBECTL)) {
      return Optional.of(step.withCommand(inCluster(words)).here());
    }
    boolean ours =
        words.size() > 1
            && words.getFirst().equals(Shell.PROGRAM)
            && (Shell.CONNECTING.contains(words.get(1)) || words.get(1).equals("explain"));
    boolean denied =
        here.traits().contains(Installation.Trait.NO_CREDENTIALS)
            && words.stream().anyMatch(Set.of("top", "defrag", "--move-leader")::contains);
    boolean needsNode =
        step.action() == Step.Action.CHECK
            || step.action() == Step.Action.FAIL_OVER
            || (denied && here.kind() == InstallationKind.KUBEADM);
    if (ours && !needsNode) {
      return Optional.of(
          plugin(denied ? step.withText(step.text() + " (add your credentials)") : step, words));
    }
    // The control plane's nodes can be logged in to, but those of an application often cannot.
    if (here.kind() == InstallationKind.KUBEADM) {
      return Optional.of(step.node() == null ? step.on(Role.CONTROL_PLANE) : step);
    }
    return step.withoutCommand();
  }

  private Step plugin(Step step, List<String> words) {
    List<String> command = new ArrayList<>(words);
    // explain reads logs, and has no credentials.
    here.shell().options().stream()
        .takeWhile(
            word -> !words.contains("explain") || !word.matches("--(cacert|cert|server-name|user)"))
        .forEach(command::add);
    Step call = new Step(step.text(), command).as(step.action());
    boolean lacksMember =
        words.get(1).equals("can-stop")
            && words.stream().skip(2).allMatch(word -> word.startsWith("-"));
    if (lacksMember) {
      call =
          call.reported(
              step.node() instanceof Where.Named(String name) && !name.contains(" ")
                  ? name
                  : "MEMBER");
    }
    return call.withCommand(Stream.concat(Stream.of(KUBECTL), call.command().stream()).toList());
  }

  /** Adds the user's --context and --kubeconfig, so that the command reaches the same cluster. */
  private List<String> inCluster(List<String> words) {
    List<String> options = here.shell().options();
    List<String> command = new ArrayList<>(words);
    for (int i = 0; i + 1 < options.size(); i++) {
      if (CLUSTER_OPTIONS.contains(options.get(i)) && !command.contains(options.get(i))) {
        command.addAll(1, options.subList(i, i + 2));
      }
    }
    return command;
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
