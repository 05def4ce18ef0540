package io.etcdprobe.export.text.check;

import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.CheckReport.Item;
import io.etcdprobe.core.check.KernelQuestion;
import io.etcdprobe.core.check.Topic;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.kernel.KernelLog;
import io.etcdprobe.core.kernel.KernelMessage;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Adds the kernel's lines to a result, and puts their fix in place of the step that reads them.
 *
 * @param report the result so far, whose status stays as it is
 * @param etcdLog the command that shows etcd's own log; empty if unknown
 */
public record KernelText(CheckReport report, KernelQuestion question, List<String> etcdLog) {

  /** Returns the result with what the kernel logged around its problem. */
  public CheckReport with(KernelLog all) {
    KernelMessage reason = question.reason(all.only(question::fits)).orElse(null);
    KernelLog log =
        all.only(each ->
            question.fits(each)
                && (reason == null || each.kind().ofStorage() == reason.kind().ofStorage()));
    boolean asked = report.next().stream().anyMatch(log::replaces);
    List<Step> steps = log.resolve(report.next(), reason);
    String headline = report.headline();
    if (reason != null && !question.explained()) {
      boolean killed = reason.kind() == KernelMessage.Kind.KILLED;
      List<Step> limit = killed ? liftLimit(log.member()) : List.of();
      List<Step> fix = asked || !limit.isEmpty() ? limit : List.of(Step.of(reason.fix()));
      steps =
          question.down() || killed
              ? Step.concat(
                  fix,
                  steps.stream()
                      .filter(each -> !readsEtcdLog(each) && !fix.contains(each))
                      .toList())
              : Step.concat(steps, fix);
      headline += ". The kernel logged that " + reason.meaning();
    }
    boolean worthARow = asked || !log.messages().isEmpty() || log.problem() != null;
    return report
        .withReasonsFrom(log)
        .withRows(worthARow ? List.of(row(log, reason)) : List.of())
        .withLead(headline, report.impact(), steps);
  }

  /** Returns the steps for a member's memory limit, if that was measured. */
  private List<Step> liftLimit(String member) {
    return Optional.ofNullable(report.watch()).stream()
        .flatMap(watch -> watch.findings().stream())
        .filter(each -> each.cause() == Cause.MEMORY_LIMIT && each.member().equals(member))
        .flatMap(each -> each.advice().stream())
        .toList();
  }

  private boolean readsEtcdLog(Step step) {
    List<String> words = etcdLog.stream().dropWhile("sudo"::equals).toList();
    return step.action() == Step.Action.READ_LOG
        || (!words.isEmpty() && Collections.indexOfSubList(step.command(), words) >= 0);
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
        reason == null ? Status.UNKNOWN : report.status(),
        log.shown().stream().map(this::quote).collect(Collectors.joining("; "))
            + (problem == null ? "" : "; " + problem));
  }

  private String quote(KernelMessage message) {
    Duration age =
        Collections.max(List.of(Duration.ZERO, Duration.between(message.time(), report.time())));
    return LatencyText.span(age)
        + " ago, "
        + (message.kind() == KernelMessage.Kind.UNKNOWN ? "maybe unrelated: " : "")
        + message.quote();
  }
}
