package io.etcdprobe.core.kernel;

import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where.Role;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the kernel of a member's node logged around a problem (decision 0099).
 *
 * @param member the member on that node; empty if its name is unknown
 * @param messages the lines that can concern etcd, with those that say most first
 * @param problem why lines may be missing; null if none are
 */
public record KernelLog(String member, List<KernelMessage> messages, @Nullable String problem) {

  /** A device fails its requests only minutes after it stopped responding. */
  public static final Duration LEAD = Duration.ofMinutes(5);

  /** Any other line counts only if it is this close to the problem. */
  public static final Duration NEAR = Duration.ofMinutes(1);

  private static final String LOGGED = "; the kernel logged that ";

  /** Copies the list. */
  public KernelLog {
    messages = List.copyOf(messages);
  }

  /** Returns whether the kernel's log can say something about a finding. */
  public static boolean concerns(Finding finding) {
    Cause cause = finding.cause();
    return finding.severity() != Severity.INFO
        && switch (cause) {
          case VERSION_DEFECT, FILE_SYSTEM, LAYER_NOT_VISIBLE, VIEW_MISSING -> false;
          case PEER_LINK_DOWN -> true;
          default -> !cause.ofCluster();
        };
  }

  /** Returns a copy with only some of the lines. */
  public KernelLog only(Predicate<KernelMessage> wanted) {
    return new KernelLog(member, messages.stream().filter(wanted).toList(), problem);
  }

  /** Returns the line that explains a problem best. */
  public Optional<KernelMessage> reason(Cause cause) {
    return messages.stream().filter(each -> each.explains(cause)).findFirst();
  }

  /** Returns the two lines that say most, in the order in which they were logged. */
  public List<KernelMessage> shown() {
    return messages.stream().limit(2).sorted(Comparator.comparing(KernelMessage::time)).toList();
  }

  /** Returns the lines near a period, and those about storage since {@link #LEAD} before it. */
  public KernelLog around(Instant from, Instant to) {
    return only(each ->
        !each.time().isBefore(from.minus(each.kind().ofStorage() ? LEAD : NEAR))
            && !each.time().isAfter(to.plus(NEAR)));
  }

  /** Returns whether a step only sends the user to this log. */
  public boolean replaces(Step step) {
    return readsLog(step) && (step.node() == null || step.isOn(member));
  }

  private static boolean readsLog(Step step) {
    return step.origin() == HostCommand.KERNEL_ERRORS || step.origin() == HostCommand.OOM_KILLS;
  }

  /**
   * Returns the steps without those that only read this log. They stay if lines may be missing. A
   * device's fix comes before a new mount, which would fail without it.
   *
   * @param reason the line whose fix takes their place; null if no line explains the problem
   */
  public List<Step> resolve(List<Step> steps, @Nullable KernelMessage reason) {
    if (reason == null && problem != null) {
      return steps;
    }
    List<Step> resolved = new ArrayList<>();
    for (Step step : steps) {
      if (step.action() == Step.Action.MOUNT_AGAIN && reason != null && reason.ofDevice()) {
        resolved.add(
            Step.of(
                "First fix the device, because %s. %s Then the file system needs a new mount."
                    .formatted(reason.meaning(), reason.fix())));
      }
      if (!replaces(step)) {
        boolean everywhere = readsLog(step) && step.node() == Role.EACH_MEMBER;
        resolved.add(everywhere ? step.on(Role.EACH_OTHER_MEMBER) : step);
      } else if (reason != null) {
        resolved.add(Step.of(reason.fix()));
      } else {
        Stream.ofNullable(step.fallback())
            .filter(alone -> !alone.text().isEmpty())
            .forEach(resolved::add);
      }
    }
    return resolved.stream().distinct().toList();
  }

  /** Returns whether a finding is one of a member, or of the cluster, that this log can concern. */
  public static boolean concerns(Finding finding, String member) {
    return concerns(finding)
        && (finding.member().equals(member) || finding.member().equals(Finding.CLUSTER));
  }

  /** Returns a finding with what the line that explains it means, and with its fix. */
  public Finding addTo(Finding finding, Instant now) {
    if (!concerns(finding, member)) {
      return finding;
    }
    KernelMessage reason = around(finding.since(), now).reason(finding.cause()).orElse(null);
    Finding quoted =
        reason == null || !finding.member().equals(member) || finding.text().contains(LOGGED)
            ? finding
            : finding.withMore(LOGGED + reason.meaning(), List.of());
    return quoted.withAdvice(resolve(finding.advice(), reason));
  }
}
