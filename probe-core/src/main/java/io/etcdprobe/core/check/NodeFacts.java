package io.etcdprobe.core.check;

import io.etcdprobe.core.check.Supervision.Exit;
import io.etcdprobe.core.check.Supervision.Unit;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.stall.Throttling;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.MemberLog;
import io.etcdprobe.core.kernel.KernelLog;
import io.etcdprobe.core.kernel.KernelMessage;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * All that this node says about its member, which is read before {@link NodeVerdict} uses any of
 * it.
 *
 * @param recent the time from which a failure of the process counts
 * @param last the log of the last process if the member is down; otherwise null
 * @param starts the log of its last starts; null if it serves, or has no log
 * @param throttling what slows the running process; null if nothing does
 * @param question what the kernel's log was read for; null if it was not read
 * @param kernel the kernel's lines around that time; null if they were not read
 */
public record NodeFacts(
    Installation installation,
    Instant recent,
    Supervision supervision,
    @Nullable MemberLog last,
    @Nullable MemberLog starts,
    @Nullable Throttling throttling,
    @Nullable KernelQuestion question,
    @Nullable KernelLog kernel) {

  /** Returns how the unit's process ended, if it failed after a time. */
  public Optional<Exit> failure(Instant after) {
    return Optional.ofNullable(supervision.unit())
        .map(Unit::exit)
        .filter(exit -> exit.how().failure() && exit.time().isAfter(after));
  }

  /** Returns why the member exited, if it is down and its log says so. */
  public Optional<Culprit> loggedExit() {
    return Optional.ofNullable(last).flatMap(MemberLog::exit);
  }

  /** Returns the kernel's line that explains the problem. */
  public Optional<KernelMessage> kernelReason() {
    return question == null || kernel == null
        ? Optional.empty()
        : question.reason(kernel.only(question::fits));
  }

  /** Returns the kernel's lines that fit the problem, and are on the same topic as its reason. */
  public Optional<KernelLog> kernelLines() {
    KernelMessage reason = kernelReason().orElse(null);
    return question == null || kernel == null
        ? Optional.empty()
        : Optional.of(
            kernel
                .only(question::fits)
                .only(each ->
                    reason == null || each.kind().ofStorage() == reason.kind().ofStorage()));
  }
}
