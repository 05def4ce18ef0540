package io.etcdprobe.core.common.installation;

import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.Step;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the way to run etcdctl in an installation: on the node, in etcd's container, or none. */
record EtcdctlCall(Installation here) {

  static final String PROGRAM = "etcdctl";

  private static final String ENDPOINTS = "ETCDCTL_ENDPOINTS";

  /** Returns the step with a command that runs here, or with words if there is no etcdctl. */
  Step fit(Step step) {
    List<String> arguments = step.etcdctlArguments();
    boolean looks = arguments.contains("list") || arguments.contains("status");
    return fit(
        step,
        step.text() + (here.mayLackRootRole() && !looks ? " (may need the root role)" : ""),
        arguments);
  }

  private Step fit(Step step, String text, List<String> arguments) {
    List<String> words = step.command();
    Map<String, String> variables = new TreeMap<>(here.shell().etcdctl());
    words.stream()
        .filter(word -> word.startsWith(Step.ENDPOINTS))
        .forEach(word -> variables.put(ENDPOINTS, word.substring(Step.ENDPOINTS.length())));
    Step call;
    if (here.shell().user() == Shell.User.KUBECTL) {
      // A snapshot would stay in the container.
      return here.etcdctl().isEmpty() || arguments.contains("snapshot")
          ? inWords(step, arguments)
          : new KubectlCall(here).etcdctl(text, new TreeMap<>(here.shell().etcdctl()), arguments);
    } else if (!here.etcdctl().isEmpty()) {
      call = onNode(text, variables);
    } else if (canEnter() && !arguments.contains("snapshot")) {
      // A snapshot would stay in the container.
      call = inContainer(text, variables);
    } else {
      return inWords(step, arguments);
    }
    return call.withCommand(Stream.concat(call.command().stream(), arguments.stream()).toList());
  }

  private static Step inWords(Step step, List<String> arguments) {
    return Step.of(
        "%s (etcdctl %s). To get etcdctl, follow \"Before you start\" in %s."
            .formatted(step.text(), String.join(" ", arguments), Shell.RUNBOOK));
  }

  private Step onNode(String text, Map<String, String> variables) {
    boolean lacksTls =
        variables.getOrDefault(ENDPOINTS, "").startsWith("https:")
            && !variables.containsKey("ETCDCTL_CACERT");
    // sudo would remove the variables that have the user's own certificates.
    Step call =
        Step.of(text + (lacksTls ? " (with your ETCDCTL_ certificates)" : ""))
            .words(here.shell().user() == Shell.User.ORDINARY || lacksTls ? "" : "sudo")
            .words(variables.isEmpty() ? "" : "env")
            .as(Step.Action.ETCDCTL);
    for (Map.Entry<String, String> variable : variables.entrySet()) {
      call = call.reported(variable.getKey() + "=" + variable.getValue());
    }
    return call.value(new Trusted(here.etcdctl())).as(null);
  }

  private Step inContainer(String text, Map<String, String> variables) {
    String pod = here.kind() == InstallationKind.POD ? here.statefulSet() + "-0" : here.member();
    Step call = here.run(Step.of(text), here.kind().enter(), pod).words(PROGRAM);
    // Only a static pod sees the node's addresses and files as we do.
    return here.kind() == InstallationKind.KUBEADM ? withOptions(call, variables) : call;
  }

  /** Appends etcdctl's variables as options to a command that ends with etcdctl. */
  static Step withOptions(Step etcdctl, Map<String, String> variables) {
    Step call = etcdctl.as(Step.Action.ETCDCTL);
    for (Map.Entry<String, String> variable : variables.entrySet()) {
      String option = variable.getKey().replace("ETCDCTL_", "--").toLowerCase(Locale.ROOT);
      call = call.script(option).reported(variable.getValue());
    }
    return call.as(null);
  }

  private boolean canEnter() {
    return switch (here.kind()) {
      case DOCKER -> here.shell().has().test("docker");
      case POD -> here.shell().has().test("kubectl");
      // Root would have found etcdctl in the container, unless that is down.
      case KUBEADM ->
          here.controlPlane()
              .map(plane -> !plane.apiServerDown() && !plane.lacksHome(here.member()))
              .orElse(!here.shell().privileged() && here.shell().has().test("kubectl"));
      case K3S, RKE2, SYSTEMD, OTHER -> false;
    };
  }
}
