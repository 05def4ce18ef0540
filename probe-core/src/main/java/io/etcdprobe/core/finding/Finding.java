package io.etcdprobe.core.finding;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import io.etcdprobe.core.common.json.MaybeUnknown;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.Step;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A problem with a member or with the cluster.
 *
 * @param member the member's etcd name, or {@code cluster}
 * @param cause the cause of the problem
 * @param severity how serious the problem is
 * @param since when the problem started, in UTC
 * @param text a short description that starts with the most important number
 * @param impact the effect on clients, either now or if the problem continues
 * @param evidence the measured values that support the finding. Each key is a name that includes
 *     the unit
 * @param advice the next steps, in order
 * @param latestStall when the member last stalled because of its disk or a lack of CPU. It is null
 *     for other causes, or if the stall was more than 25s ago
 * @param contributors the processes, cgroups or container runtime actions that caused disk, CPU or
 *     memory load during the latest stall. The most important comes first. The list is empty if
 *     there were none or they are unknown
 */
public record Finding(
    String member,
    Cause cause,
    Severity severity,
    Instant since,
    String text,
    @MaybeUnknown String impact,
    @JsonSerialize(converter = Evidence.ToMap.class)
        @JsonDeserialize(converter = Evidence.FromMap.class)
        @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<Evidence> evidence,
    List<Step> advice,
    @Nullable StallPeriod latestStall,
    List<Contributor> contributors) {

  /** The member name for a finding about the whole cluster. */
  public static final String CLUSTER = "cluster";

  /** Copies the lists. */
  public Finding {
    evidence = List.copyOf(evidence);
    advice = List.copyOf(advice);
    contributors = List.copyOf(contributors);
  }

  /** Creates a finding without an impact or contributors. */
  public Finding(
      String member,
      Cause cause,
      Severity severity,
      Instant since,
      String text,
      List<Evidence> evidence,
      List<Step> advice) {
    this(member, cause, severity, since, text, "", evidence, advice, null, List.of());
  }

  /**
   * Returns a copy with the given contributors.
   *
   * @param sentence a description of the contributors to append to the text, without a final period
   */
  public Finding with(String sentence, List<Contributor> others) {
    return new Finding(
        member,
        cause,
        severity,
        since,
        text + ". " + sentence,
        impact,
        evidence,
        advice,
        latestStall,
        others);
  }

  /** Returns a copy with different advice. */
  public Finding withAdvice(List<Step> steps) {
    return new Finding(
        member, cause, severity, since, text, impact, evidence, steps, latestStall, contributors);
  }

  /** Returns a copy with the given description of the effect on clients. */
  public Finding withImpact(String newImpact) {
    return new Finding(
        member,
        cause,
        severity,
        since,
        text,
        newImpact,
        evidence,
        advice,
        latestStall,
        contributors);
  }

  /** Returns a copy with the time of the latest stall. */
  public Finding withLatestStall(@Nullable StallPeriod stall) {
    return new Finding(
        member, cause, severity, since, text, impact, evidence, advice, stall, contributors);
  }

  /** Returns the status of the worst finding, or {@link Status#OK} if none needs action. */
  public static Status worst(List<Finding> findings) {
    return findings.stream().map(each -> each.severity.status()).reduce(Status.OK, Status::worse);
  }
}
