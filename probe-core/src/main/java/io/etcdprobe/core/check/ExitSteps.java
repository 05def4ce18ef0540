package io.etcdprobe.core.check;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.check.Supervision.Exit;
import io.etcdprobe.core.check.Supervision.How;
import io.etcdprobe.core.check.Supervision.State;
import io.etcdprobe.core.check.Supervision.Unit;
import io.etcdprobe.core.common.installation.FlagFile;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.InstallationKind;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.QuorumSteps;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.event.FlagError;
import io.etcdprobe.core.incident.event.KnownError;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives the steps that bring this node's member back.
 *
 * @param watch the state of the cluster; null if it is unknown
 */
record ExitSteps(@Nullable WatchReport watch, Supervision node, Installation installation) {

  /** The ends of a process that say nothing against starting it again. */
  private static final Set<How> OUTSIDE = EnumSet.of(How.ON_REQUEST, How.CLEANLY, How.KILLED);

  /** The steps for a member that has started a cluster of its own. */
  static final List<Step> REJOIN =
      List.of(
          Step.of("If the other members have your data, stop etcd here.").as(Step.Action.STOP),
          Step.of("Move the directory \"member\" out of its data directory, and keep it."),
          Step.changeFlags(
                  "Then join their cluster", null, List.of("--initial-cluster-state=existing"))
              .as(Step.Action.FIX_FLAGS),
          Step.of("If they reject it, follow \"Replace a member\" in docs/runbook.md."));

  /** Returns the steps for the way in which the supervisor saw the process end. */
  List<Step> of(Unit unit) {
    Exit exit = unit.exit();
    // Who ended it can wait. A kill at a memory limit would only happen again.
    if (watch != null
        && !new QuorumSteps(watch, installation).harmless().isEmpty()
        && moreMemory(unit).isEmpty()
        && (exit == null || OUTSIDE.contains(exit.how()))) {
      return List.of(
          start("Start etcd to restore the quorum", unit),
          Step.of("Then start the other members that are down."),
          Step.readLog("If it does not start, see why", null));
    }
    if (exit == null) {
      return List.of(start("If it should run, start it", unit));
    }

    return switch (exit.how()) {
      case ON_REQUEST, CLEANLY ->
          List.of(
              Step.run(
                      "See who stopped it",
                      "sudo journalctl -n 15 -t sudo -t sshd -t systemd --no-pager --until")
                  .value(exit.until()),
              start("If it should run, start it", unit));
      case START_TIMEOUT ->
          watch != null && !watch.cluster().leader().isEmpty()
              ? List.of(Step.allowSlowStart("Turn off the start timeout.", null))
              : List.of(
                  Step.of(
                      "etcd reports that it is ready once it has read its data and has a quorum."
                          + " Start any members that are down, and check Type=notify and"
                          + " TimeoutStartSec in the unit."),
                  start("Then start it", unit));
      case START_LIMIT -> List.of(start("Stop what keeps restarting it. Then start it", unit));
      case RUNTIME_LIMIT -> correct("Remove RuntimeMaxSec from the unit", unit);
      case OUT_OF_MEMORY, KILLED -> afterKill(unit, exit);
      case WATCHDOG -> correct("etcd does not support WatchdogSec, so remove it", unit);
      case NOT_LAUNCHED, ERROR -> correct("Provide what the unit needs, or correct the unit", unit);
    };
  }

  private List<Step> afterKill(Unit unit, Exit exit) {
    List<Step> steps = new ArrayList<>();
    if (exit.how() == How.KILLED) {
      steps.add(
          Step.run("See whether the kernel killed it for lack of memory", HostCommand.OOM_KILLS));
    } else if (unit.memory() == null) {
      steps.add(
          Step.run(
              "It has no limit of its own, so see what holds the memory",
              HostCommand.MEMORY_USERS));
    }
    steps.addAll(moreMemory(unit));
    if (unit.state() != State.RESTARTING) {
      steps.add(start("Start it again", unit));
    }
    return steps;
  }

  private static List<Step> correct(String text, Unit unit) {
    return List.of(
        Step.of(text + ".")
            .then(Step.run("To see its files", "systemctl --no-pager cat"))
            .value(unit.argument()),
        afterEdit(unit));
  }

  private static Step afterEdit(Unit unit) {
    return Step.run(
            "If you have fixed that, start it",
            "sudo systemctl daemon-reload && sudo systemctl restart")
        .value(unit.argument());
  }

  static List<Step> moreMemory(Unit unit) {
    Exit exit = unit.exit();
    WaitDetail limit = unit.memory();
    if (exit == null
        || limit == null
        || (exit.how() != How.KILLED && exit.how() != How.OUT_OF_MEMORY)) {
      return List.of();
    }
    String text =
        exit.how() == How.KILLED ? "If it ran out of memory, lift the limit" : "Lift the limit";
    return List.of(Remedies.lift(text, limit).here());
  }

  /** Without --no-block, systemctl would wait for a quorum, and fail after 90s. */
  Step start(String text, Unit unit) {
    if (installation.kind() == InstallationKind.DOCKER) {
      return Step.start(text + ".", null);
    }
    Step step =
        switch (unit.state()) {
          case MASKED ->
              Step.run(
                  text, "sudo systemctl unmask UNIT && sudo systemctl unmask --runtime UNIT &&");
          case FAILED -> Step.run(text, "sudo systemctl reset-failed UNIT &&");
          default -> Step.of(text);
        };
    return step.fill("UNIT", unit.argument())
        .words("sudo systemctl")
        .words(unit.state() == State.DISABLED ? "enable --now" : "start")
        .words("--no-block")
        .value(unit.argument());
  }

  /** Returns the steps that remove the reason for the member's exit, and start it again. */
  List<Step> of(Culprit reason) {
    List<Step> steps =
        reason.advice().stream()
            .map(step -> Where.of(reason.member()).equals(step.node()) ? step.here() : step)
            .map(this::withUser)
            .map(this::throughOtherMember)
            .toList();
    String error =
        reason.cause() == Cause.CONFIGURATION ? reason.evidence().getFirst().quote() : "";
    Unit unit = node.unit();
    FlagFile usual = installation.flags();
    FlagFile file =
        Stream.concat(
                Stream.ofNullable(unit).flatMap(each -> each.files().stream()),
                Stream.ofNullable(usual))
            .filter(each -> !FlagError.flags(error, each).isEmpty())
            .findFirst()
            .orElse(null);
    if (file != null) {
      steps = FlagError.inFile(error, file, steps);
      // Our commands edit only the usual file.
      if (unit != null && (usual == null || !usual.path().text().equals(file.path().text()))) {
        return Step.concat(
            steps.stream().filter(step -> step.action() != Step.Action.FIX_FLAGS).toList(),
            List.of(afterEdit(unit)));
      }
    }
    boolean starts =
        steps.stream()
            .map(Step::action)
            .anyMatch(action -> action == Step.Action.START || action == Step.Action.FIX_FLAGS);
    return starts || reason.cause().needsRecovery()
        ? steps
        : Step.concat(steps, List.of(Step.start("When that is fixed, start etcd.", null)));
  }

  private Step withUser(Step step) {
    // With a colon, chown takes the user's login group, which a number does not have.
    return Optional.ofNullable(node.unit())
        .flatMap(Unit::account)
        .map(user ->
            step.fill(
                user.text().matches("\\d+")
                    ? Map.of("USER:", user, "USER", user)
                    : Map.of("USER", user)))
        .orElse(step);
  }

  /** Sends etcdctl to a member that serves requests, because this one is down. */
  private Step throughOtherMember(Step step) {
    ClusterAvailability cluster = watch == null ? null : watch.availability();
    if (cluster == null || step.action() != Step.Action.ETCDCTL) {
      return step;
    }
    List<MemberAvailability> self = cluster.find(installation.member());
    String id = self.size() == 1 ? self.getFirst().id() : null;
    Step sent = cluster.etcdctl(step.text(), "").withArgumentsOf(step);
    return id == null ? sent : sent.fillReported(KnownError.MEMBER_ID, id);
  }
}
