package io.etcdprobe.export.text.check;

import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.CheckReport.Item;
import io.etcdprobe.core.check.KernelQuestion;
import io.etcdprobe.core.check.NodeFacts;
import io.etcdprobe.core.check.NodeVerdict;
import io.etcdprobe.core.check.NodeVerdict.Source;
import io.etcdprobe.core.check.PastReport;
import io.etcdprobe.core.check.Supervision;
import io.etcdprobe.core.check.Supervision.Exit;
import io.etcdprobe.core.check.Supervision.State;
import io.etcdprobe.core.check.Supervision.Unit;
import io.etcdprobe.core.check.Topic;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.Throttling;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.storage.LayerFault;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.MemberLog;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.kernel.KernelLog;
import io.etcdprobe.core.kernel.KernelMessage;
import io.etcdprobe.export.text.WaitText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Describes what this node says about its member: the reason in the headline, and each source's
 * evidence in a row.
 *
 * @param present the result without this node's sources
 */
public record NodeText(CheckReport present, NodeFacts facts, NodeVerdict verdict) {

  /** Returns the result with the words and the steps of the verdict. */
  public CheckReport report() {
    CheckReport report = facts.last() == null ? running() : down(facts.last());
    Culprit logged = verdict.logged();
    Source source = verdict.source();
    Throttling throttling = facts.throttling();
    if (throttling != null
        && (source == Source.LOOP_LOG || source == Source.LOOP_SUPERVISOR)
        && report.items().stream().noneMatch(each -> each.topic() == Topic.LIMITS)) {
      report =
          report.withRows(
              List.of(new Item(Topic.LIMITS, present.status(), "etcd was " + throttling.text())));
    }
    if (logged != null && source != Source.LAST_LOG && source != Source.LOOP_SUPERVISOR) {
      report =
          report.withOnly(
              new Item(Topic.LOG, present.status(), "etcd " + logged.evidence().getFirst().text()));
    }
    KernelLog kernel = facts.kernelLines().orElse(null);
    if (kernel != null) {
      Item row = row(kernel, facts.kernelReason().orElse(null));
      boolean worthARow =
          verdict.askedKernel() || !kernel.messages().isEmpty() || kernel.problem() != null;
      report = report.withReasonsFrom(kernel).withRows(worthARow ? List.of(row) : List.of());
    }
    String loop =
        verdict.failedStarts() == 0
            ? ""
            : ". On this node, etcd is in a restart loop (%d failed starts)"
                .formatted(verdict.failedStarts());
    return report.withLead(
        present.headline() + loop + reason() + kernelReason(),
        source == Source.OWN_CLUSTER
            ? "Requests through %s fail. The other members run as another cluster."
                .formatted(facts.installation().member())
            : present.impact(),
        verdict.steps());
  }

  private String reason() {
    Unit unit = facts.supervision().unit();
    Culprit logged = verdict.logged();
    return switch (verdict.source()) {
      case STORAGE ->
          ". It cannot write, because "
              + Objects.requireNonNull(facts.supervision().blocked()).text();
      case SUPERVISOR -> ". " + lastEnd(Objects.requireNonNull(unit));
      case LOOP_SUPERVISOR -> ", and " + lastEnd(Objects.requireNonNull(unit));
      case LAST_LOG, OBSTACLE, OWN_CLUSTER ->
          logged == null || logged.cause() == Cause.MEMBER_DOWN
              ? ""
              : ". Reason in its log: " + logged.why();
      case LOOP_LOG ->
          logged == null || logged.cause() == Cause.RESTART_LOOP
              ? ""
              : ". Reason in its log: " + logged.cause().text();
      case NONE -> "";
    };
  }

  private String kernelReason() {
    KernelQuestion question = facts.question();
    return facts
        .kernelReason()
        .filter(_ -> question != null && !question.explained())
        .map(line -> ". The kernel logged that " + line.meaning())
        .orElse("");
  }

  private static String lastEnd(Unit unit) {
    Exit exit = unit.exit();
    return unit.name() + " " + (exit == null ? state(unit) : ended(exit, unit));
  }

  /** Adds the rows for a running member's recent failure and its limits. */
  private CheckReport running() {
    List<Item> rows = new ArrayList<>();
    Unit unit = facts.supervision().unit();
    Exit failure = facts.failure(facts.recent()).orElse(null);
    if (unit != null && (failure != null || unit.state() == State.STARTING)) {
      rows.add(row(unit, failure));
    }
    WatchReport watch = present.watch();
    if (watch != null && lacksReason(watch) && !isThrottled()) {
      facts.supervision().limits().stream().limit(2).map(NodeText::row).forEach(rows::add);
    }
    return present.withRows(rows);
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

  private CheckReport down(MemberLog log) {
    List<Item> rows = new ArrayList<>();
    Unit unit = facts.supervision().unit();
    if (!facts.supervision().knowsExit(log)) {
      rows.add(
          log.exit()
              .map(reason -> row(log, reason))
              .orElseGet(() -> new Item(Topic.LOG, null, noReason(log))));
    }
    if (unit != null && unit.state() != State.RUNNING) {
      rows.add(row(unit, unit.exit()));
    }
    CheckReport report = present.withRows(rows);
    LayerFault fault = facts.supervision().blocked();
    boolean mount = fault != null && fault.kind().ofFileSystem();
    return fault != null
            && (mount || report.items().stream().anyMatch(each -> each.topic() == Topic.FILESYSTEM))
        ? report.withOnly(
            new Item(
                Topic.FILESYSTEM,
                Status.CRITICAL,
                mount ? "takes no writes until it is mounted again" : fault.text()))
        : report;
  }

  private Item row(MemberLog log, Culprit reason) {
    Event error = reason.evidence().getFirst();
    String when = log.time().isEmpty() ? "" : ago(MemberLog.instant(error.toNanos())) + ", ";
    return new Item(Topic.LOG, present.status(), when + "etcd " + error.text());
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

  private Item row(KernelLog log, @Nullable KernelMessage reason) {
    String problem = log.problem();
    if (log.messages().isEmpty()) {
      return problem == null
          ? new Item(Topic.KERNEL, Status.OK, "logged no error about etcd or its devices")
          : new Item(Topic.KERNEL, null, problem);
    }
    return new Item(
        Topic.KERNEL,
        reason == null ? Status.UNKNOWN : present.status(),
        log.shown().stream().map(this::quote).collect(Collectors.joining("; "))
            + (problem == null ? "" : "; " + problem));
  }

  private String quote(KernelMessage message) {
    Duration age =
        Collections.max(List.of(Duration.ZERO, Duration.between(message.time(), present.time())));
    return LatencyText.span(age)
        + " ago, "
        + (message.kind() == KernelMessage.Kind.UNKNOWN ? "maybe unrelated: " : "")
        + message.quote();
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
