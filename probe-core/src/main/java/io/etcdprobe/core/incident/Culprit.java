package io.etcdprobe.core.incident;

import static com.fasterxml.jackson.annotation.JsonProperty.Access.READ_ONLY;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.incident.event.ErrorSign;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The member that caused an incident.
 *
 * @param member the member's name
 * @param cause the most likely cause
 * @param confidence the strength of the evidence: low, medium or high
 * @param alternative a second cause that fits about as well; null if there is none
 * @param reason what etcd waited for; null unless a sidecar measured it
 * @param evidence the events that support the most likely cause
 */
@JsonPropertyOrder("advice")
public record Culprit(
    String member,
    Cause cause,
    Confidence confidence,
    @Nullable Cause alternative,
    @Nullable StallReason reason,
    List<Event> evidence) {

  /** Returns the first suspect, if there is enough evidence against it. */
  public static Optional<Culprit> of(List<Suspect> suspects, @Nullable StallReason reason) {
    Suspect first = suspects.isEmpty() ? null : suspects.getFirst();
    if (first == null || first.confidence() == null) {
      return Optional.empty();
    }
    // If the best cause is only a guess, another one for the same member may fit as well.
    Cause alternative =
        first.confidence() != Confidence.LOW
            ? null
            : suspects.stream()
                .skip(1)
                .filter(other -> other.member().equals(first.member()))
                .filter(other -> other.confidence() == Confidence.LOW)
                .map(Suspect::cause)
                .findFirst()
                .orElse(null);
    return Optional.of(
        new Culprit(
            first.member(),
            first.cause(),
            first.confidence(),
            alternative,
            reason,
            first.evidence()));
  }

  /** Returns the steps that fix the cause. */
  @JsonProperty(access = READ_ONLY)
  public List<Step> advice() {
    List<Step> first =
        evidence.stream()
            .flatMap(event ->
                event
                    .error()
                    .filter(error -> error.explains(cause))
                    .map(error -> error.advice(member, event.quote()))
                    .stream())
            .findFirst()
            .orElse(hostSilent() ? silentHostSteps() : cause.advice(member));
    return alternative == null || alternative.advice(member).equals(first)
        ? first
        : Step.concat(first, alternative.advice(member));
  }

  /**
   * Returns whether one member's log is all that shows it as cut off. That log reads the same if
   * its peers hung, unless a peer refused it a vote or it had no route.
   */
  public boolean mayBePeers(List<Event> events) {
    return cause == Cause.NETWORK_PARTITION
        && evidence.stream().noneMatch(each -> each.is(EventType.VOTE_IGNORED, EventType.WARNED_OF))
        && events.stream().noneMatch(each -> each.member().equals(member) && each.lacksRoute());
  }

  /** Returns whether the cause rests on a host that acknowledged nothing. */
  public boolean hostSilent() {
    return (cause == Cause.UNRESPONSIVE || cause == Cause.MEMBER_DOWN)
        && alternative == null
        && !evidence.isEmpty()
        && evidence.getFirst().says(ErrorSign.HOST_SILENT);
  }

  private List<Step> silentHostSteps() {
    return cause == Cause.UNRESPONSIVE ? List.of(Remedies.FIND_PAUSE) : Remedies.silentHost(member);
  }

  /**
   * Returns whether a suspect matches this culprit. The member must be the same. The suspect's
   * cause must be either the main cause or the alternative cause.
   */
  public boolean is(Suspect suspect) {
    return suspect.member().equals(member)
        && (suspect.cause() == cause || suspect.cause() == alternative);
  }

  /** Returns whether the cause is the throttling that the member's cgroup has counted. */
  public boolean throttled() {
    return evidence.stream().anyMatch(each -> each.is(EventType.THROTTLED));
  }

  /** Returns how many of the member's starts in a row did not get ready. */
  public long failedStarts() {
    return evidence.stream()
        .filter(each -> each.is(EventType.FAILED_START))
        .mapToLong(Event::count)
        .sum();
  }

  /** Describes the cause, a restart loop that it leads to, and any alternative cause. */
  public String why() {
    if (failedStarts() == 0 || cause == Cause.RESTART_LOOP) {
      return causes();
    }
    return Cause.RESTART_LOOP.text() + (cause == Cause.MEMBER_DOWN ? "" : ", " + causes());
  }

  private String causes() {
    if (throttled()) {
      return "etcd hit its CPU limit";
    }
    if (cause == Cause.DISK_ERROR
        && alternative == null
        && !evidence.isEmpty()
        && evidence.stream().allMatch(each -> each.says(ErrorSign.READ_ONLY))) {
      return Headline.READ_ONLY;
    }
    if (hostSilent()) {
      return cause == Cause.UNRESPONSIVE ? Headline.FROZEN : Headline.SILENT;
    }
    // No other maintenance is ever blamed for an incident.
    return (cause == Cause.MAINTENANCE && reason == null
            ? Headline.BACKUP
            : Headline.why(cause, reason))
        + (alternative == null ? "" : " or " + alternative.text());
  }
}
