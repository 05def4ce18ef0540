package io.etcdprobe.cli.defrag;

import io.etcdprobe.cli.common.Interrupt;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.gate.Handover;
import io.etcdprobe.cli.gate.HoldTerms;
import io.etcdprobe.cli.gate.Holds;
import io.etcdprobe.cli.gate.Reports;
import io.etcdprobe.cli.gate.StopGate;
import io.etcdprobe.core.canstop.StopAnswer;
import io.etcdprobe.core.canstop.StopPurpose;
import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.defrag.Databases;
import io.etcdprobe.core.defrag.DefragMember;
import io.etcdprobe.core.defrag.DefragMember.Action;
import io.etcdprobe.core.defrag.DefragPlanner;
import io.etcdprobe.core.defrag.DefragReport;
import io.etcdprobe.core.defrag.DefragReport.Compaction;
import io.etcdprobe.core.defrag.DefragReport.Nospace;
import io.etcdprobe.core.defrag.DefragReport.Outcome;
import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.export.text.canstop.StopText;
import io.etcdprobe.export.text.defrag.DefragText;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.watch.client.grpc.MemberDatabase;
import io.etcdprobe.watch.live.loop.Canary;
import io.etcdprobe.watch.live.loop.MemberSources;
import io.etcdprobe.watch.trace.Inputs;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Carries out a confirmed plan. It stops at the first problem, and reports what was done. */
final class DefragRun {

  /** How long can-stop may take to say yes for one member. */
  private static final Duration GATE_WAIT = Duration.ofSeconds(30);

  /** The least time that etcd gets for a compaction or a defragmentation. */
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private static final int TIMEOUT_PER_EXPECTED_PAUSE = 5;

  /** How old the oldest kept revision is at least, so that watches have passed it. */
  private static final Duration KEPT_HISTORY = Duration.ofSeconds(10);

  private static final int REFRESHING_COMMITS = 4;

  /** Twice the interval at which etcd commits its database. */
  private static final Duration COMMIT_WAIT = Duration.ofMillis(200);

  /** Ends the run. The report already says why. */
  private static final class Stopped extends Exception {
    private static final long serialVersionUID = 1L;
  }

  private final DatabaseReader databases;
  private final Reports reports;
  private final MemberSources sources;
  private final Progress progress;
  private final CountDownLatch stop;

  /** The process ID keeps two runs on one host from sharing a hold. */
  private final String holder =
      "defrag on " + Holds.hostName() + " (pid " + ProcessHandle.current().pid() + ")";

  private DefragReport report;
  private List<Alarm> alarms = List.of();

  DefragRun(
      DefragReport plan,
      DatabaseReader databases,
      Reports reports,
      MemberSources sources,
      Progress progress,
      CountDownLatch stop) {
    this.report = plan;
    this.databases = databases;
    this.reports = reports;
    this.sources = sources;
    this.progress = progress;
    this.stop = stop;
  }

  /**
   * Runs the plan, and returns the result.
   *
   * @param age the time since the plan was made
   */
  DefragReport run(Duration age) throws InterruptedException {
    try {
      if (report.compaction() == Compaction.PLANNED) {
        compact(age);
      }
      replan();
      while (!report.with(Action.PLANNED).isEmpty()) {
        takeTurn(report.with(Action.PLANNED).getFirst());
        replan();
      }
      if (report.disarms()) {
        disarm();
      }
      return report.ended(Outcome.FINISHED, null, null);
    } catch (Stopped stopped) {
      return report;
    }
  }

  private void replan() throws Stopped, InterruptedException {
    Databases cluster = databases.read();
    alarms = cluster.alarms();
    report = DefragPlanner.update(report, cluster);
    stopIfInterrupted();
    if (report.outcome() != Outcome.PLANNED) {
      throw new Stopped();
    }
  }

  private void compact(Duration age) throws Stopped, InterruptedException {
    progress.show(DefragText.compacting(report));
    // During the alarm, there are no new writes that a watch could still be waiting for.
    if (report.nospace() != Nospace.RAISED) {
      var _ = stop.await(KEPT_HISTORY.minus(age).toMillis(), TimeUnit.MILLISECONDS);
    }
    replan();
    long revision = Objects.requireNonNull(report.revision());
    report = report.compacted(Compaction.UNFINISHED);
    // The first request compacts all members. The others wait for the rest to free the space.
    for (DefragMember member : voters()) {
      await(member, TIMEOUT, () -> databases.of(member.id()).compact(revision, TIMEOUT));
    }
    report = report.compacted(Compaction.DONE);
    // An idle member shows the freed space only after a few commits. A lease causes one.
    for (int i = 0; i < REFRESHING_COMMITS && report.nospace() != Nospace.RAISED; i++) {
      databases.of(voters().getFirst().id()).member().shortestLeaseSeconds();
      Thread.sleep(COMMIT_WAIT);
    }
  }

  private void takeTurn(DefragMember member) throws Stopped, InterruptedException {
    progress.show(DefragText.checking(report, member));
    Duration expected = Duration.ofNanos(member.pauseNanos() * TIMEOUT_PER_EXPECTED_PAUSE);
    Duration timeout = expected.compareTo(TIMEOUT) > 0 ? expected : TIMEOUT;
    // The paused member comes last, because it cannot release the hold while it defragments.
    List<URI> endpoints =
        voters().stream()
            .sorted(Comparator.comparing(each -> each.id().equals(member.id())))
            .map(each -> databases.endpoint(each.id()))
            .toList();
    try (Holds holds = new Holds(sources, endpoints, holder, InstantSource.system(), Inputs.LIVE)) {
      boolean held = awaitGate(member, holds, timeout.plus(GATE_WAIT)).hold() != null;
      try {
        // Another run may have defragmented the member while this one waited.
        replan();
        for (DefragMember current : report.with(Action.PLANNED)) {
          if (current.id().equals(member.id())) {
            defragment(current, timeout);
          }
        }
      } finally {
        if (held && !report.with(Action.UNFINISHED).isEmpty()) {
          progress.keep(DefragText.holdStays(member.name() + " may still be defragmenting"));
        } else if (held) {
          release(holds, member);
        }
      }
    }
  }

  private StopAnswer awaitGate(DefragMember member, Holds holds, Duration hold)
      throws Stopped, InterruptedException {
    Handover handover = voters().size() > 1 ? Handover.through(sources, Inputs.LIVE) : null;
    StopGate gate =
        new StopGate(
            reports,
            member.id(),
            StopPurpose.ROLLING_DEFRAG,
            handover,
            System::nanoTime,
            new Interrupt(stop, Inputs.LIVE),
            answer -> progress.show(DefragText.waiting(report, member, StopText.reasons(answer))));
    StopAnswer answer;
    try {
      answer = gate.awaitHolding(GATE_WAIT, holds, HoldTerms.of(hold));
    } catch (UsageException | ProbeException removed) {
      throw end(Outcome.FAILED, member, removed.getMessage());
    }
    String movedTo = handover == null ? null : handover.movedTo();
    if (movedTo != null) {
      report = report.moved(movedTo);
    }
    if (!answer.allowed()) {
      stopIfInterrupted();
      throw end(Outcome.UNSAFE, member, StopText.reasons(answer));
    }
    return answer;
  }

  private void release(Holds holds, DefragMember member) {
    try {
      holds.release(
          member.id(),
          new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
    } catch (ProbeException failed) {
      progress.keep(DefragText.holdStays(String.valueOf(failed.getMessage())));
    }
  }

  private void defragment(DefragMember member, Duration timeout)
      throws Stopped, InterruptedException {
    progress.show(DefragText.defragmenting(report, member));
    MemberDatabase database = databases.of(member.id());
    report = report.replaced(member.unfinished());
    long nanos = await(member, timeout, () -> database.defragment(timeout)).nanos();
    StatusReading status = database.member().status().answer();
    DefragMember done = member.done(status == null ? member.afterBytes() : status.dbBytes(), nanos);
    progress.show(DefragText.defragmented(report, done));
    report = report.replaced(done);
  }

  /** Disarms NOSPACE, and then writes through each voter, because each checks its own quota. */
  private void disarm() throws Stopped {
    progress.show(DefragText.DISARMING);
    DefragMember first = voters().getFirst();
    for (Alarm alarm : alarms) {
      check(first, databases.of(first.id()).disarmNospace(alarm.memberId()));
    }
    report = report.alarm(Nospace.DISARMED);
    for (DefragMember member : voters()) {
      check(member, databases.of(member.id()).member().emptyWrite(Canary.DEFAULT_KEY));
    }
    ReadResult<List<Alarm>> left = check(first, databases.of(first.id()).member().alarms());
    if (!Objects.requireNonNull(left.answer()).isEmpty()) {
      report = report.alarm(Nospace.RAISED);
      throw end(Outcome.FAILED, first, "etcd raised an alarm again");
    }
  }

  /** Sends a request that can take minutes, and waits for its response or for a signal. */
  private ReadResult<?> await(
      DefragMember member, Duration timeout, Supplier<ReadResult<Boolean>> request)
      throws Stopped, InterruptedException {
    ReadResult<Boolean> result = Interruptible.get(request, stop);
    if (result == null) {
      throw end(Outcome.INTERRUPTED, null, null);
    }
    if (!result.ok() && result.nanos() >= timeout.toNanos()) {
      throw end(
          Outcome.TIMED_OUT, member, "timed out after " + ValueText.nanos((double) result.nanos()));
    }
    return check(member, result);
  }

  private <T> ReadResult<T> check(DefragMember member, ReadResult<T> result) throws Stopped {
    ReadError error = result.error();
    if (error == null) {
      return result;
    }
    if (error.kind() == ReadError.Kind.NO_SPACE) {
      report = report.alarm(Nospace.RAISED);
    }
    throw end(Outcome.FAILED, member, error.reason());
  }

  private List<DefragMember> voters() {
    return report.members().stream().filter(each -> each.action() != Action.LEARNER).toList();
  }

  private void stopIfInterrupted() throws Stopped {
    if (stop.getCount() == 0) {
      throw end(Outcome.INTERRUPTED, null, null);
    }
  }

  private Stopped end(Outcome outcome, @Nullable DefragMember member, @Nullable String reason) {
    report = report.ended(outcome, member == null ? null : member.name(), reason);
    return new Stopped();
  }
}
