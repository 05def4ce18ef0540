package io.etcdprobe.core.check;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.MemberLog;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.kernel.KernelLog;
import io.etcdprobe.core.kernel.KernelMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The problem of a result that this node's kernel may know about.
 *
 * @param from when the problem began
 * @param to when it ended, or the time of the result
 * @param cause its cause, if it is one of this node's member or of the cluster; otherwise null
 * @param down whether this node's member is down
 * @param explained whether a measurement has named the reason already, so that lines only confirm
 *     it
 */
public record KernelQuestion(
    Instant from, Instant to, @Nullable Cause cause, boolean down, boolean explained) {

  /** How much earlier than etcd's last line a kill may seem, because the clocks differ. */
  private static final Duration SKEW = Duration.ofSeconds(10);

  /** Returns the question for a member that is down. */
  public static KernelQuestion ofExit(Instant now, Supervision node, MemberLog log) {
    Supervision.Unit unit = node.unit();
    Supervision.Exit exit = unit == null ? null : unit.exit();
    Instant end = exit != null ? exit.time() : log.time().map(TimeRange::to).orElse(now);
    Cause logged = log.exit().map(Culprit::cause).orElse(Cause.MEMBER_DOWN);
    boolean blocked = node.blocked() != null;
    return new KernelQuestion(
        end,
        // A quiet member's last line can be much older than its end.
        exit != null || log.exit().isPresent() ? end : now,
        blocked ? Cause.DISK_ERROR : logged,
        true,
        blocked || (exit != null && exit.how() == Supervision.How.OUT_OF_MEMORY));
  }

  /** Returns the question for a running member, or none if the result needs no kernel log. */
  public static Optional<KernelQuestion> of(CheckReport report, String member) {
    WatchReport watch = report.watch();
    PastReport past = report.earlier();
    if (watch == null || !report.status().atLeast(Status.WARNING)) {
      return Optional.empty();
    }
    if (past != null && report.lead() == CheckReport.Lead.EARLIER) {
      return past.incidents().stream()
          .findFirst()
          .map(each ->
              new KernelQuestion(
                  each.time().from(),
                  each.time().to(),
                  !isOwn(each.member(), member)
                      ? null
                      : each.crashOrRestart() ? Cause.MEMBER_DOWN : each.cause(),
                  false,
                  false));
    }
    List<Finding> problems = watch.findings().stream().filter(KernelLog::concerns).toList();
    Optional<Finding> own =
        problems.stream()
            .filter(each -> isOwn(each.member(), member))
            .min(Comparator.comparing(each -> !each.member().equals(member)));
    return Stream.concat(
            problems.stream().map(Finding::since),
            problems.isEmpty() || past == null
                ? Stream.<Instant>empty()
                : past.ongoing().stream().map(each -> each.time().from()))
        .min(Comparator.naturalOrder())
        .map(since ->
            new KernelQuestion(
                since,
                report.time(),
                own.map(Finding::cause).orElse(null),
                false,
                own.map(Finding::reason)
                    .map(each -> each.detail())
                    .map(each -> each.layer())
                    .isPresent()));
  }

  private static boolean isOwn(String blamed, String member) {
    return blamed.equals(member) || blamed.equals(Finding.CLUSTER);
  }

  /**
   * Returns whether a line is worth showing. This node's disk cannot affect another member, and a
   * killed etcd need not be this node's member.
   */
  public boolean fits(KernelMessage message) {
    return switch (message.kind()) {
      case KILLED ->
          cause != null
              && message.explains(cause)
              && (!down || message.time().isAfter(from.minus(SKEW)));
      case LINK, EVIDENCE -> true;
      default -> cause != null;
    };
  }

  /** Returns the line that explains the problem. */
  public Optional<KernelMessage> reason(KernelLog log) {
    return Optional.ofNullable(cause).flatMap(log::reason);
  }
}
