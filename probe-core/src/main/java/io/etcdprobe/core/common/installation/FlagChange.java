package io.etcdprobe.core.common.installation;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where;
import io.etcdprobe.core.common.text.Where.Role;
import io.etcdprobe.core.common.text.WordList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Finds the way to restart a member with other flags.
 *
 * @param step a step whose command is the flags
 */
record FlagChange(Installation here, Step step) {

  private static final Step KUBEADM_CONFIG =
      Step.of("Change the kubeadm-config ConfigMap too, or an upgrade undoes this.");

  /** Returns the commands that make the change, or else a step that describes it. */
  List<Step> steps() {
    List<Flag> changes = step.command().stream().flatMap(each -> Flag.of(each).stream()).toList();
    boolean known =
        here.isHere(step) || step.node() == Role.EACH_MEMBER || here.kind() == InstallationKind.POD;
    return (known && changes.size() == step.command().size()
            ? commands(changes)
            : Optional.<List<Step>>empty())
        .orElseGet(() -> List.of(inWords()));
  }

  private Optional<List<Step>> commands(List<Flag> changes) {
    Step empty = Step.of(step.text()).on(step.node());
    Optional<Step> edit =
        Optional.ofNullable(here.flags()).flatMap(file -> file.edit(empty, changes));
    return switch (here.kind()) {
      case KUBEADM -> edit.map(found -> List.of(found, KUBEADM_CONFIG));
      case SYSTEMD ->
          here.flags() == null || here.flags().overridden(changes)
              ? Optional.of(restarting(editUnit(empty)))
              : edit.map(this::restarting);
      case K3S, RKE2 ->
          // A comma would split the value in the drop-in's list.
          changes.size() == 1 && changes.getFirst().argument().matches(".*=[^,]*")
              ? Optional.of(restarting(dropIn(empty, changes.getFirst())))
              : Optional.empty();
      case POD ->
          here.traits().contains(Installation.Trait.HAS_ARGUMENTS)
              ? Optional.empty()
              : Optional.of(List.of(setVariables(changes)));
      case DOCKER, OTHER -> edit.map(found -> List.of(found, Step.of("Then restart etcd.")));
    };
  }

  private Step editUnit(Step empty) {
    return empty
        .withText(step.text() + ", so that etcd starts " + change())
        .words("sudo systemctl edit --full")
        .value(here.service(), "UNIT");
  }

  /** Adds a flag to k3s or RKE2. Source: docs.k3s.io/installation/configuration. */
  private Step dropIn(Step empty, Flag flag) {
    String product = here.kind().name().toLowerCase(Locale.ROOT);
    String directory = "/etc/rancher/" + product + "/config.yaml.d";
    return empty
        .script("sudo mkdir -p " + directory)
        .script("&& echo 'etcd-arg+: [" + flag.name() + "=" + flag.value() + "]'")
        .script("| sudo tee " + directory + "/etcd-" + flag.name() + ".yaml");
  }

  private Step setVariables(List<Flag> changes) {
    Step set =
        here.run(
            Step.of(step.text()), "kubectl set env --namespace NAMESPACE statefulset/SERVICE", "");
    for (Flag flag : changes) {
      set = set.script(flag.variable() + (flag.value() == null ? "-" : "=" + flag.value()));
    }
    return set;
  }

  private List<Step> restarting(Step edit) {
    return List.of(here.run(edit.words("&&"), here.kind().restart(), here.member()));
  }

  private Step inWords() {
    Where node = step.node();
    boolean present =
        here.kind() == InstallationKind.POD || (here.isHere(step) && here.shell().present());
    FlagFile file = here.isHere(step) ? here.flags() : null;
    String how =
        here.kind() == InstallationKind.DOCKER
            ? "recreate etcd's container"
            : here.kind() == InstallationKind.POD
                ? "edit statefulset/" + here.statefulSet()
                : file == null ? "change etcd's settings" : "edit " + Step.name(file.path().text());
    return Step.of(
        "%s: %s%s, so that etcd starts %s."
            .formatted(
                step.text(), how, node == null || present ? "" : " on " + node.text(), change()));
  }

  private String change() {
    return WordList.of(
        step.command().stream()
            .map(flag -> (flag.contains("=") ? "with " : "without ") + flag)
            .toList());
  }
}
