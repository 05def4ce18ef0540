package io.etcdprobe.cli.check;

import io.etcdprobe.cli.common.Environment;
import io.etcdprobe.cli.common.NodeLooks;
import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.KernelQuestion;
import io.etcdprobe.core.check.NodeFacts;
import io.etcdprobe.core.check.NodeVerdict;
import io.etcdprobe.core.check.PastReport;
import io.etcdprobe.core.check.Supervision;
import io.etcdprobe.core.check.Topic;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.stall.Throttling;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.MemberLog;
import io.etcdprobe.core.kernel.KernelLog;
import io.etcdprobe.core.look.CertificateFault;
import io.etcdprobe.core.look.Denial;
import io.etcdprobe.export.text.check.NodeText;
import io.etcdprobe.watch.discovery.LocalEtcd;
import io.etcdprobe.watch.discovery.LocalMachine;
import io.etcdprobe.watch.discovery.LogSource;
import io.etcdprobe.watch.kernel.KernelLines;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the supervisor, etcd's log and the kernel's log of this node, and then has {@link
 * NodeVerdict} choose one reason from them.
 *
 * @param local this node's member; null if it has never stored anything
 */
record OwnNode(
    Environment environment,
    Installation installation,
    @Nullable LocalEtcd local,
    Check.Request request) {

  private static final Supervision UNSUPERVISED = new Supervision(null, List.of(), null);

  /** What is known about a member that is down. */
  record Down(Supervision supervision, MemberLog last, @Nullable MemberLog starts) {}

  /** Reads why the member has exited, and whether it keeps being started. */
  Down readStopped(LogSource usual) throws InterruptedException {
    LogSource log = supervisedLog().orElse(usual);
    return new Down(
        supervision(null),
        PastCheck.log(environment, log, request.bundle()),
        PastCheck.starts(environment, log));
  }

  /** Reads why an installed etcd has failed before it stored anything. */
  Down readInstalled() throws InterruptedException {
    LogSource installed = supervisedLog().orElse(machine().installedLog());
    MemberLog log =
        installed == null
            ? new MemberLog("", null, "not found", "")
            : PastCheck.log(environment, installed, request.bundle());
    return new Down(supervision(null), log, null);
  }

  /** Completes the result for a member that is down. */
  CheckReport explain(CheckReport measured, Down down) throws InterruptedException {
    KernelQuestion question = KernelQuestion.ofExit(measured.time(), down.supervision, down.last);
    CheckReport rated = measured.with(down.supervision, down.last);
    String error = down.last.deniedAccess().orElse(null);
    Denial denial = error == null ? null : machine().denial(installation, error);
    CheckReport report = conclude(rated, down.supervision, down.last, down.starts, null, question);
    return fitted(denial == null ? report : report.withNext(denial.resolve(report.next())));
  }

  /** Completes the result beside a running member, whose process may be one of many starts. */
  CheckReport explain(CheckReport measured, LocalEtcd process) throws InterruptedException {
    WatchReport own = Objects.requireNonNull(measured.watch()).of(installation.member());
    // The log may be on the disk that hangs.
    boolean skipsLog =
        own.respondingCount() > 0
            || own.findings().stream().anyMatch(each -> each.cause() == Cause.DISK_STALL);
    Supervision supervision = supervision(process);
    LogSource log =
        skipsLog ? null : supervisedLog().orElseGet(() -> machine().logOfStarts(process));
    return fitted(
        conclude(
            measured,
            supervision,
            null,
            log == null ? null : PastCheck.starts(environment, log),
            log == null ? null : machine().throttling(process),
            KernelQuestion.of(measured, installation.member()).orElse(null)));
  }

  /** Completes a result for which only the kernel of this node can say more. */
  CheckReport explain(CheckReport measured) throws InterruptedException {
    KernelQuestion question = KernelQuestion.of(measured, installation.member()).orElse(null);
    return fitted(
        question == null ? measured : conclude(measured, UNSUPERVISED, null, null, null, question));
  }

  private CheckReport conclude(
      CheckReport measured,
      Supervision supervision,
      @Nullable MemberLog last,
      @Nullable MemberLog starts,
      @Nullable Throttling throttling,
      @Nullable KernelQuestion question) {
    NodeFacts facts =
        new NodeFacts(
            installation,
            measured.time().minus(request.recent(measured.time())),
            supervision,
            last,
            starts,
            throttling,
            question,
            question == null ? null : kernelLog(measured, question));
    return new NodeText(measured, facts, NodeVerdict.of(measured, facts)).report();
  }

  private @Nullable KernelLog kernelLog(CheckReport measured, KernelQuestion question) {
    KernelLines lines =
        machine().kernelLog(question.from(), measured.watch(), data(), installation);
    return lines == null
        ? null
        : lines.around(installation.member(), question.from(), question.to());
  }

  private CheckReport fitted(CheckReport report) throws InterruptedException {
    return report.next().isEmpty()
        ? report
        : withLooks(report.withNext(installation.fit(report.next())));
  }

  /** Does the steps that only look. */
  private CheckReport withLooks(CheckReport report) throws InterruptedException {
    List<String> errors =
        report.items().stream()
            .filter(each -> each.topic() == Topic.LOG)
            .map(each -> each.text())
            .toList();
    String rejected = overlookedCertificate(report).orElse(null);
    return report.withNext(
        Step.concat(
            rejected == null ? List.of() : certificateSteps(rejected, report),
            new NodeLooks(machine(), installation, local, errors, report.watch())
                .resolve(report.next())));
  }

  /**
   * Returns the fixes for this node's certificates. Otherwise, it leads to the rejected member if a
   * broken link is the only problem, because an earlier rejection must not delay more urgent steps.
   */
  private List<Step> certificateSteps(String rejected, CheckReport report)
      throws InterruptedException {
    List<CertificateFault> faults = machine().certificateFaults(installation, local);
    if (faults != null && !CertificateFault.fixes(faults).isEmpty()) {
      return CertificateFault.fixes(faults);
    }
    WatchReport watch = report.watch();
    boolean onlyLink =
        watch != null
            && watch.findings().stream()
                .filter(each -> each.severity() != Severity.INFO)
                .map(Finding::cause)
                .toList()
                .equals(List.of(Cause.PEER_LINK_DOWN));
    return !onlyLink || rejected.equals(Finding.CLUSTER) || rejected.equals(installation.member())
        ? List.of()
        : installation.fit(
            List.of(
                Step.check(
                    "First see why " + Step.name(rejected) + "'s certificate was rejected",
                    rejected)));
  }

  /** Returns whose certificate the log has rejected, if the steps are for something else. */
  private static Optional<String> overlookedCertificate(CheckReport report) {
    PastReport past = report.earlier();
    WatchReport watch = report.watch();
    if (past == null
        || report.next().stream().anyMatch(CertificateFault::concern)
        || (watch != null
            && watch.findings().stream().anyMatch(each -> each.cause() == Cause.CERTIFICATE))) {
      return Optional.empty();
    }
    return Stream.concat(past.ongoing().stream(), past.warnings().stream())
        .filter(each -> each.cause() == Cause.CERTIFICATE)
        .map(each -> each.member())
        .findFirst();
  }

  /** Returns the log of the unit or container in which etcd ran last. */
  private Optional<LogSource> supervisedLog() {
    return switch (installation.kind()) {
      case SYSTEMD -> Optional.of(new LogSource.Journal("-u " + installation.service().text()));
      case DOCKER -> Optional.of(new LogSource.Docker(installation.service().text()));
      default -> Optional.empty();
    };
  }

  private Supervision supervision(@Nullable LocalEtcd process) {
    return machine().supervision(installation, process, data());
  }

  private @Nullable Path data() {
    return local == null ? null : local.dataDirectory();
  }

  private LocalMachine machine() {
    return environment.machine();
  }
}
