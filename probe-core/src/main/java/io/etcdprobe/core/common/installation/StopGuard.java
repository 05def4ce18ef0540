package io.etcdprobe.core.common.installation;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where;
import io.etcdprobe.core.common.text.Where.Role;
import java.util.ArrayList;
import java.util.List;

/** Puts {@code can-stop} before the first step that stops or restarts a running member. */
record StopGuard(Installation here) {

  /** Returns the steps with the question, unless they have it, or it can only get a no. */
  List<Step> addTo(List<Step> steps) {
    List<Step> guarded = new ArrayList<>();
    for (Step step : steps) {
      if (stops(step)
          && !here.traits().contains(Installation.Trait.SINGLE_MEMBER)
          && guarded.stream().noneMatch(StopGuard::asks)) {
        guarded.add(question(step));
      }
      guarded.add(step);
    }
    return guarded;
  }

  private boolean stops(Step step) {
    return switch (step.action()) {
      case CHANGE_FLAGS, LIFT_POD_LIMITS, RESTART, STOP -> true;
      case AUTO_COMPACT -> !here.traits().contains(Installation.Trait.AUTO_COMPACTS);
      case RENEW_CERTIFICATES ->
          here.kind() == InstallationKind.K3S || here.kind() == InstallationKind.RKE2;
      case null, default -> false;
    };
  }

  /** A move of the leadership takes no hold, so it does not count. */
  private static boolean asks(Step step) {
    return step.command().contains("can-stop") && !step.command().contains("--no-hold");
  }

  private Step question(Step step) {
    boolean all = step.node() == Role.EACH_IN_TURN || step.node() == Role.EACH_MEMBER;
    String member =
        step.node() instanceof Where.Named(String name)
            ? name
            // A StatefulSet restarts its pods one at a time by itself.
            : all && here.kind() == InstallationKind.POD ? here.statefulSet() + "-0" : "";
    if (!member.isEmpty()) {
      return ask("The next step stops " + Step.name(member) + ", so check that this is safe")
          .reported(member);
    }
    return all
        ? ask("Before each restart below, check that it is safe").on(Role.EACH_MEMBER)
        : ask("The next step stops the member, so check that this is safe").on(step.node());
  }

  private static Step ask(String text) {
    return Step.run(text, "sudo etcd-probe can-stop");
  }
}
