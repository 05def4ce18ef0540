package io.etcdprobe.core.check;

import io.etcdprobe.core.check.Supervision.Exit;
import io.etcdprobe.core.check.Supervision.How;
import io.etcdprobe.core.check.Supervision.State;
import io.etcdprobe.core.check.Supervision.Unit;
import io.etcdprobe.core.common.installation.InstallationKind;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.Throttling;
import io.etcdprobe.core.common.storage.LayerFault;
import io.etcdprobe.core.common.storage.LayerSteps;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.MemberLog;
import io.etcdprobe.core.kernel.KernelLog;
import io.etcdprobe.core.kernel.KernelMessage;
import io.etcdprobe.core.timeline.Restart;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The one reason that this node gives for its member's problem, and the steps that follow from it.
 *
 * @param source who gives the reason
 * @param logged the reason in etcd's log, if the source is a log; otherwise null
 * @param failedStarts the length of a restart loop; 0 if there is none
 * @param askedKernel whether reading the kernel's log has saved the user a step
 */
public record NodeVerdict(
    Source source,
    @Nullable Culprit logged,
    long failedStarts,
    boolean askedKernel,
    List<Step> steps) {

  /** The sources of a reason. The first one that has a reason wins. */
  public enum Source {
    /** The data directory takes no writes. */
    STORAGE,
    /** The supervisor says who ended the process. */
    SUPERVISOR,
    /** The log of the last process says why it exited. */
    LAST_LOG,
    /** The supervisor ends each start. */
    LOOP_SUPERVISOR,
    /** The log says how each start ends. */
    LOOP_LOG,
    /** The log says what keeps the running member from serving. */
    OBSTACLE,
    /** The log says that this member has started a cluster of its own. */
    OWN_CLUSTER,
    NONE
  }

  /** The causes whose advice is only to find out why a member is missing. */
  private static final Set<Cause> MISSING =
      EnumSet.of(Cause.MEMBER_DOWN, Cause.NOT_STARTED, Cause.NO_LEADER);

  /** etcd repeats an error that keeps it from serving within this time. */
  private static final Duration STILL_LOGGED = Duration.ofMinutes(1);

  /** Chooses the reason for a result that has only what the cluster and the past show. */
  public static NodeVerdict of(CheckReport measured, NodeFacts facts) {
    return new Choice(
            measured,
            facts,
            new ExitSteps(measured.watch(), facts.supervision(), facts.installation()))
        .make();
  }

  private record Candidate(Source source, @Nullable Culprit logged, List<Step> steps) {}

  private record Choice(CheckReport measured, NodeFacts facts, ExitSteps steps) {

    NodeVerdict make() {
      Candidate best =
          storage()
              .or(this::exit)
              .or(this::loop)
              .or(this::obstacle)
              .orElseGet(() -> new Candidate(Source.NONE, null, afterRecovery()));
      boolean asked =
          facts
              .kernelLines()
              .filter(log -> best.steps.stream().anyMatch(log::replaces))
              .isPresent();
      return new NodeVerdict(
          best.source, best.logged, failedStarts(), asked, withKernelFix(best.steps));
    }

    private Optional<Candidate> storage() {
      LayerFault fault = facts.supervision().blocked();
      if (fault == null || facts.last() == null) {
        return Optional.empty();
      }
      Cause logged = facts.loggedExit().map(Culprit::cause).orElse(Cause.MEMBER_DOWN);
      boolean mount = fault.kind().ofFileSystem();
      Unit unit = facts.supervision().unit();
      Step start =
          mount && unit != null && facts.installation().kind() == InstallationKind.SYSTEMD
              ? steps.start("Then start etcd", unit)
              : Step.start("Then start etcd.", null);
      // A new mount comes first whatever the log says, because it may be on that file system.
      List<Step> then =
          mount && !logged.needsRecovery()
              ? List.of(start)
              : logged == Cause.DISK_ERROR && onlyMissing()
                  ? List.of(start, LayerSteps.AFTER_FAILED_WRITES)
                  : exit().map(Candidate::steps).orElse(measured.next());
      return Optional.of(
          new Candidate(Source.STORAGE, null, Step.concat(LayerSteps.MEASURED.of(fault), then)));
    }

    private Optional<Candidate> exit() {
      Unit unit = facts.supervision().unit();
      MemberLog last = facts.last();
      if (unit != null && last != null && facts.supervision().knowsExit(last)) {
        return Optional.of(
            new Candidate(
                Source.SUPERVISOR, null, onlyMissing() ? steps.of(unit) : measured.next()));
      }
      // The cluster knows better than the log how to bring back a member that left without an
      // error.
      return facts
          .loggedExit()
          .map(reason -> {
            boolean failed =
                reason.cause() != Cause.STOPPED && reason.cause() != Cause.MEMBER_REMOVED;
            boolean knowsBest = measured.watch() == null || (failed && onlyMissing());
            return new Candidate(
                Source.LAST_LOG, reason, knowsBest ? steps.of(reason) : measured.next());
          });
    }

    private Optional<Culprit> loggedLoop() {
      return Optional.ofNullable(facts.starts())
          .filter(log -> log.time().filter(time -> time.to().isAfter(loopsSince())).isPresent())
          .flatMap(MemberLog::restartLoop);
    }

    private Instant loopsSince() {
      return measured.time().minus(Restart.LONGEST);
    }

    private long failedStarts() {
      Unit unit = facts.supervision().unit();
      boolean restarts =
          unit == null || unit.state() == State.STARTING || unit.state() == State.RESTARTING;
      long count =
          Math.max(
              loggedLoop().map(Culprit::failedStarts).orElse(0L),
              facts.failure(loopsSince()).map(Exit::times).orElse(0));
      boolean loops =
          loggedLoop().isPresent()
              ? restarts || (unit != null && unit.state() == State.RUNNING)
              : restarts && count >= Restart.LOOP;
      return loops && facts.starts() != null ? count : 0;
    }

    private Optional<Candidate> loop() {
      if (failedStarts() == 0) {
        return Optional.empty();
      }
      Throttling throttling = facts.throttling();
      List<Step> fix = new ArrayList<>();
      if (throttling != null) {
        fix.add(
            Remedies.lift("Lift the CPU limit, which slows the start", throttling.limit()).here());
      }
      Unit unit = facts.supervision().unit();
      Culprit logged = loggedLoop().orElse(null);
      Source source = Source.LOOP_LOG;
      if (unit != null
          && facts.failure(loopsSince()).filter(e -> e.how() != How.ERROR).isPresent()) {
        source = Source.LOOP_SUPERVISOR;
        fix.addAll(steps.of(unit));
      } else if (logged != null && logged.cause() == Cause.RESTART_LOOP) {
        logged.advice().stream()
            .filter(step -> throttling == null || step.action() != null)
            .forEach(step -> fix.add(step.here()));
      } else if (logged != null) {
        fix.addAll(steps.of(logged));
      }
      // Without a quorum or a link, etcd does not get ready however long it may take.
      boolean own = leadIs(each -> !each.cause().ofLink() && !each.cause().ofOutage());
      return Optional.of(
          new Candidate(source, logged, own && !fix.isEmpty() ? fix : measured.next()));
    }

    private Optional<Candidate> obstacle() {
      MemberLog log = facts.starts();
      boolean unexplained =
          leadIs(each ->
              MISSING.contains(each.cause())
                  || each.cause() == Cause.NOT_SERVING
                  || each.cause() == Cause.UNRESPONSIVE);
      if (log == null || facts.last() != null || !unexplained) {
        return Optional.empty();
      }
      return log.obstacle(measured.time().minus(STILL_LOGGED))
          .map(reason -> {
            boolean own = log.wasWrittenBy(reason.member());
            return own && reason.cause() == Cause.OTHER_CLUSTER
                ? new Candidate(Source.OWN_CLUSTER, reason, ExitSteps.REJOIN)
                : new Candidate(
                    Source.OBSTACLE,
                    reason,
                    reason.advice().stream()
                        .map(step -> own && step.isOn(reason.member()) ? step.here() : step)
                        .toList());
          });
    }

    /** A problem of the present keeps its steps. One that is over may need more memory. */
    private List<Step> afterRecovery() {
      Unit unit = facts.supervision().unit();
      WatchReport watch = measured.watch();
      boolean back = facts.last() == null && watch != null && watch.status() == Status.OK;
      return unit != null && back && facts.failure(facts.recent()).isPresent()
          ? Step.concat(ExitSteps.moreMemory(unit), measured.next())
          : measured.next();
    }

    /** Puts the fix for the kernel's line in place of the steps that only look for a reason. */
    private List<Step> withKernelFix(List<Step> next) {
      KernelLog log = facts.kernelLines().orElse(null);
      KernelQuestion question = facts.question();
      if (log == null || question == null) {
        return next;
      }
      KernelMessage reason = facts.kernelReason().orElse(null);
      List<Step> resolved = log.resolve(next, reason);
      if (reason == null || question.explained()) {
        return resolved;
      }
      boolean killed = reason.kind() == KernelMessage.Kind.KILLED;
      List<Step> limit = killed ? liftLimit(log.member()) : List.of();
      List<Step> fix =
          next.stream().anyMatch(log::replaces) || !limit.isEmpty()
              ? limit
              : List.of(Step.of(reason.fix()));
      return question.down() || killed
          ? Step.concat(
              fix,
              resolved.stream().filter(each -> !readsEtcdLog(each) && !fix.contains(each)).toList())
          : Step.concat(resolved, fix);
    }

    /** Returns the steps for a member's memory limit, if that was measured. */
    private List<Step> liftLimit(String member) {
      return Optional.ofNullable(measured.watch()).stream()
          .flatMap(watch -> watch.findings().stream())
          .filter(each -> each.cause() == Cause.MEMORY_LIMIT && each.member().equals(member))
          .flatMap(each -> each.advice().stream())
          .toList();
    }

    private boolean readsEtcdLog(Step step) {
      List<String> words = facts.installation().log().stream().dropWhile("sudo"::equals).toList();
      return step.action() == Step.Action.READ_LOG
          || (!words.isEmpty() && Collections.indexOfSubList(step.command(), words) >= 0);
    }

    /** Returns whether the cluster knows of nothing that speaks against starting the member. */
    private boolean onlyMissing() {
      return leadIs(
          each -> MISSING.contains(each.cause()) && !Measure.LISTED.isIn(each.evidence()));
    }

    private boolean leadIs(Predicate<Finding> expected) {
      return Optional.ofNullable(measured.watch()).flatMap(WatchReport::lead).stream()
          .allMatch(expected);
    }
  }
}
