package io.etcdprobe.export.text.check;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.CheckReport.Item;
import io.etcdprobe.core.check.PastReport;
import io.etcdprobe.core.check.Supervision;
import io.etcdprobe.core.check.Supervision.Exit;
import io.etcdprobe.core.check.Supervision.How;
import io.etcdprobe.core.check.Supervision.State;
import io.etcdprobe.core.check.Supervision.Unit;
import io.etcdprobe.core.check.Topic;
import io.etcdprobe.core.common.installation.FlagFile;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.InstallationKind;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.Throttling;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.storage.LayerFault;
import io.etcdprobe.core.common.storage.LayerSteps;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where;
import io.etcdprobe.core.explain.Incident.Culprit;
import io.etcdprobe.core.explain.MemberLog;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.FlagError;
import io.etcdprobe.core.explain.event.KnownError;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.QuorumSteps;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.export.text.WaitText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds what the supervisor and the log know about the local member's process to a result.
 *
 * @param present the result so far
 */
public record SupervisionText(CheckReport present, Supervision node, Installation installation) {

  /** The causes whose advice is only to find out why a member is missing. */
  private static final Set<Cause> MISSING =
      EnumSet.of(Cause.MEMBER_DOWN, Cause.NOT_STARTED, Cause.NO_LEADER);

  /** The ends of a process that say nothing against starting it again. */
  private static final Set<How> OUTSIDE = EnumSet.of(How.ON_REQUEST, How.CLEANLY, How.KILLED);

  /** etcd repeats an error that keeps it from serving within this time. */
  private static final Duration STILL_LOGGED = Duration.ofMinutes(1);

  /** The steps for a member that has started a cluster of its own. */
  private static final List<Step> REJOIN =
      List.of(
          Step.of("If the other members have your data, stop etcd here.").as(Step.Action.STOP),
          Step.of("Move the directory \"member\" out of its data directory, and keep it."),
          Step.changeFlags(
                  "Then join their cluster", null, List.of("--initial-cluster-state=existing"))
              .as(Step.Action.FIX_FLAGS),
          Step.of("If they reject it, follow \"Replace a member\" in docs/runbook.md."));

  /** Returns the result for a running member, with its failures since a time, and its limits. */
  public CheckReport running(Instant from) {
    CheckReport report = present;
    Unit unit = node.unit();
    Exit exit = unit == null ? null : unit.exit();
    boolean failed = exit != null && exit.how().failure() && exit.time().isAfter(from);
    if (unit != null && (failed || unit.state() == State.STARTING)) {
      report = report.withRows(List.of(row(unit, failed ? exit : null)));
    }
    WatchReport watch = Objects.requireNonNull(present.watch());
    // A problem of the present keeps its steps.
    if (unit != null && failed && watch.status() == Status.OK) {
      report = report.withNext(Step.concat(moreMemory(unit), report.next()));
    }
    return lacksReason(watch) && !isThrottled()
        ? report.withRows(node.limits().stream().limit(2).map(SupervisionText::row).toList())
        : report;
  }

  /** Returns whether the past already has a CPU limit as its cause. */
  private boolean isThrottled() {
    PastReport earlier = present.earlier();
    return earlier != null
        && (earlier.counts().stream().anyMatch(each -> each.throttling() != null)
            || earlier.warnings().stream()
                .flatMap(each -> each.culprit().stream())
                .anyMatch(Culprit::throttled));
  }

  /** Returns whether there is or was trouble that a limit can cause, and no reason was measured. */
  private boolean lacksReason(WatchReport watch) {
    PastReport earlier = present.earlier();
    return watch.findings().stream().allMatch(each -> each.reason() == null)
        && (watch.findings().stream().anyMatch(each -> each.cause().affectsAllMembers())
            || (earlier != null && earlier.status() == Status.WARNING));
  }

  /**
   * Returns the result with the restart loop that the log or the unit shows, and what ends it.
   *
   * @param starts the log of the member's last processes
   * @param explained whether the result already has the reason for the last exit, and its fix
   * @param throttling what slows the running process; null if nothing does
   */
  public CheckReport withRestartLoop(
      MemberLog starts, boolean explained, @Nullable Throttling throttling) {
    Unit unit = node.unit();
    Instant recent = present.time().minus(Restart.LONGEST);
    Exit exit = unit == null ? null : unit.exit();
    exit = exit != null && exit.how().failure() && exit.time().isAfter(recent) ? exit : null;
    Culprit logged =
        starts
            .restartLoop()
            .filter(_ -> starts.time().filter(time -> time.to().isAfter(recent)).isPresent())
            .orElse(null);
    boolean restarts =
        unit == null || unit.state() == State.STARTING || unit.state() == State.RESTARTING;
    long count =
        Math.max(logged == null ? 0 : logged.failedStarts(), exit == null ? 0 : exit.times());
    if ((logged == null && (count < Restart.LOOP || !restarts))
        || (!restarts && unit != null && unit.state() != State.RUNNING)) {
      return present;
    }
    String headline =
        "%s. On this node, etcd is in a restart loop (%d failed starts)"
            .formatted(present.headline(), count);
    if (explained) {
      return present.withLead(headline, present.impact(), present.next());
    }
    List<Step> steps = new ArrayList<>();
    List<Item> rows = new ArrayList<>();
    if (throttling != null) {
      if (present.items().stream().noneMatch(each -> each.topic() == Topic.LIMITS)) {
        rows.add(new Item(Topic.LIMITS, present.status(), "etcd was " + throttling.text()));
      }
      steps.add(
          Remedies.lift("Lift the CPU limit, which slows the start", throttling.limit()).here());
    }
    if (unit != null && exit != null && exit.how() != How.ERROR) {
      headline += ", and " + unit.name() + " " + ended(exit, unit);
      steps.addAll(steps(unit));
    } else if (logged != null) {
      boolean silent = logged.cause() == Cause.RESTART_LOOP;
      headline += silent ? "" : ". Reason in its log: " + logged.cause().text();
      rows.add(
          new Item(Topic.LOG, present.status(), "etcd " + logged.evidence().getFirst().text()));
      steps.addAll(
          silent
              ? logged.advice().stream()
                  .filter(step -> throttling == null || step.action() != null)
                  .map(Step::here)
                  .toList()
              : afterExit(logged));
    }
    // Without a quorum or a link, etcd does not get ready however long it may take.
    boolean ownFault =
        present.watch() == null
            || Headline.of(present.watch()).finding().stream()
                .allMatch(each -> !each.cause().ofLink() && !each.cause().ofOutage());
    return present
        .withRows(rows)
        .withLead(
            headline, present.impact(), ownFault && !steps.isEmpty() ? steps : present.next());
  }

  /** Returns the result with the reason in the log why the running member does not serve. */
  public CheckReport notServing(MemberLog log) {
    Culprit reason = log.obstacle(present.time().minus(STILL_LOGGED)).orElse(null);
    boolean unexplained =
        Optional.ofNullable(present.watch()).flatMap(WatchReport::lead).stream()
            .map(Finding::cause)
            .allMatch(each ->
                MISSING.contains(each) || each == Cause.NOT_SERVING || each == Cause.UNRESPONSIVE);
    if (reason == null || !unexplained) {
      return present;
    }
    String self = installation.member();
    boolean own =
        log.explanation() != null
            && log.explanation().members().stream()
                .anyMatch(each -> each.member().equals(reason.member()));
    boolean apart = own && reason.cause() == Cause.OTHER_CLUSTER;
    return present
        .withOnly(
            new Item(Topic.LOG, present.status(), "etcd " + reason.evidence().getFirst().text()))
        .withLead(
            present.headline() + ". Reason in its log: " + reason.why(),
            apart
                ? "Requests through " + self + " fail. The other members run as another cluster."
                : present.impact(),
            apart
                ? REJOIN
                : reason.advice().stream()
                    .map(step -> own && step.isOn(reason.member()) ? step.here() : step)
                    .toList());
  }

  /** Returns the result with the reason why the member is down. */
  public CheckReport down(MemberLog log) {
    CheckReport report = exit(log);
    LayerFault fault = node.blocked();
    if (fault == null) {
      return report;
    }
    boolean explained = log.exit().filter(each -> each.cause() == Cause.DISK_ERROR).isPresent();
    boolean mount = fault.kind().ofFileSystem();
    Unit unit = node.unit();
    Step start =
        mount && unit != null && installation.kind() == InstallationKind.SYSTEMD
            ? start("Then start etcd", unit)
            : Step.start("Then start etcd.", null);
    if (mount || report.items().stream().anyMatch(each -> each.topic() == Topic.FILESYSTEM)) {
      report =
          report.withOnly(
              new Item(
                  Topic.FILESYSTEM,
                  Status.CRITICAL,
                  mount ? "takes no writes until it is mounted again" : fault.text()));
    }
    // A new mount comes first whatever the log says, because it may be on that file system.
    boolean enough = log.exit().filter(each -> each.cause().needsRecovery()).isEmpty() && mount;
    return report.withLead(
        (explained ? present : report).headline() + ". It cannot write, because " + fault.text(),
        report.impact(),
        Step.concat(
            LayerSteps.MEASURED.of(fault),
            enough
                ? List.of(start)
                : explained && onlyMissing()
                    ? List.of(start, LayerSteps.AFTER_FAILED_WRITES)
                    : report.next()));
  }

  private CheckReport exit(MemberLog log) {
    Unit unit = node.unit();
    Culprit logged = log.exit().orElse(null);
    if (unit == null || unit.state() == State.RUNNING) {
      return fromLog(log, logged);
    }
    Exit exit = unit.exit();
    if (!node.knowsExit(log)) {
      return fromLog(log, logged).withRows(List.of(row(unit, exit)));
    }
    return present
        .withRows(List.of(row(unit, exit)))
        .withLead(
            present.headline()
                + ". "
                + unit.name()
                + " "
                + (exit == null ? state(unit) : ended(exit, unit)),
            present.impact(),
            onlyMissing() ? steps(unit) : present.next());
  }

  /** Returns whether the cluster knows of nothing that speaks against starting the member. */
  private boolean onlyMissing() {
    WatchReport watch = present.watch();
    return watch == null
        || Headline.of(watch)
            .finding()
            .map(found -> MISSING.contains(found.cause()) && !Measure.LISTED.isIn(found.evidence()))
            .orElse(true);
  }

  private Item row(Unit unit, @Nullable Exit exit) {
    return new Item(
        Topic.SERVICE,
        unit.state() == State.RUNNING && present.status() == Status.CRITICAL
            ? Status.WARNING
            : present.status(),
        unit.name()
            + " "
            + state(unit)
            + (exit == null
                ? ""
                : ". It "
                    + ended(exit, unit)
                    + (repeats(exit) ? ", last " : ", ")
                    + ago(exit.time())));
  }

  private static Item row(Supervision.Hit hit) {
    String text =
        hit.kind() == WaitReason.CPU_LIMIT
            ? "a CPU limit of %s was reached %d times".formatted(hit.limit().limit(), hit.count())
            : "a memory limit of %s was reached, and etcd read %d pages again"
                .formatted(hit.limit().limit(), hit.count());
    return new Item(
        Topic.LIMITS,
        null,
        text + ", but the kernel does not say when. It is set on " + WaitText.owner(hit.limit()));
  }

  private static String state(Unit unit) {
    return switch (unit.state()) {
      case RUNNING -> "runs again";
      case STARTING -> "is still starting";
      case RESTARTING -> "waits for its restart";
      case FAILED -> "has failed";
      case STOPPED -> "is stopped";
      case DISABLED -> "is stopped and disabled";
      case MASKED -> "is masked";
    };
  }

  private static boolean repeats(Exit exit) {
    return exit.how().failure() && exit.times() > 1;
  }

  private static String ended(Exit exit, Unit unit) {
    String times = repeats(exit) ? " " + exit.times() + " times" : "";
    WaitDetail memory = unit.memory();
    String limit = memory == null ? "" : " with a memory limit of " + memory.limit();
    return switch (exit.how()) {
      case ON_REQUEST -> "was stopped on request";
      case CLEANLY -> "shut down without an error";
      case START_TIMEOUT -> "hit systemd's start timeout" + times;
      case WATCHDOG -> "was killed by systemd's watchdog" + times;
      case RUNTIME_LIMIT -> "reached its RuntimeMaxSec" + times;
      case START_LIMIT -> "was started too often";
      case OUT_OF_MEMORY -> "ran out of memory" + times + limit;
      case KILLED -> "was killed" + times + limit;
      case NOT_LAUNCHED ->
          "could not be launched" + (exit.status().isEmpty() ? "" : " (" + exit.status() + ")");
      case ERROR -> "exited with " + exit.status() + times;
    };
  }

  private List<Step> steps(Unit unit) {
    Exit exit = unit.exit();
    WatchReport watch = present.watch();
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

  private static List<Step> moreMemory(Unit unit) {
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
  private Step start(String text, Unit unit) {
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

  private CheckReport fromLog(MemberLog log, @Nullable Culprit reason) {
    if (reason == null) {
      return present.withRows(List.of(new Item(Topic.LOG, null, noReason(log))));
    }
    Event error = reason.evidence().getFirst();
    String when = log.time().isEmpty() ? "" : ago(MemberLog.instant(error.toNanos())) + ", ";
    // The cluster knows better than the log how to bring back a member that left without an error.
    boolean logKnowsBest =
        present.watch() == null
            || (reason.cause() != Cause.STOPPED
                && reason.cause() != Cause.MEMBER_REMOVED
                && onlyMissing());
    return present
        .withRows(List.of(new Item(Topic.LOG, present.status(), when + "etcd " + error.text())))
        .withLead(
            present.headline()
                + (reason.cause() == Cause.MEMBER_DOWN
                    ? ""
                    : ". Reason in its log: " + reason.why()),
            present.impact(),
            logKnowsBest ? afterExit(reason) : present.next());
  }

  /** Returns the steps that remove the reason for the member's exit, and start it again. */
  private List<Step> afterExit(Culprit reason) {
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
    ClusterAvailability cluster = present.watch() == null ? null : present.watch().availability();
    if (cluster == null || step.action() != Step.Action.ETCDCTL) {
      return step;
    }
    List<MemberAvailability> self = cluster.find(installation.member());
    String id = self.size() == 1 ? self.getFirst().id() : null;
    Step sent = cluster.etcdctl(step.text(), "").withArgumentsOf(step);
    return id == null ? sent : sent.fillReported(KnownError.MEMBER_ID, id);
  }

  private String noReason(MemberLog log) {
    if (log.problem() != null) {
      return log.problem();
    }
    return log.time().map(time -> "ends " + ago(MemberLog.instant(time.toNanos()))).orElse("ends")
        + " without a known reason. Last line: "
        + log.lastLine();
  }

  private String ago(Instant time) {
    return LatencyText.span(Duration.between(time, present.time())) + " ago";
  }
}
