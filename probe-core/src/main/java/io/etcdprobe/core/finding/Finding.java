package io.etcdprobe.core.finding;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.timeline.Harm;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A problem with a member or with the cluster.
 *
 * @param member the member's etcd name, or {@code cluster}
 * @param cause the cause of the problem
 * @param severity how serious the problem is
 * @param since when the problem started, in UTC
 * @param text a short description that starts with the most important number
 * @param impact the effect on clients, either now or if the problem continues; null if unknown
 * @param evidence the measured values that support the finding. Each key is a name that includes
 *     the unit
 * @param advice the next steps, in order
 * @param latestStall when the member last stalled because of its disk or a lack of CPU. It is null
 *     for other causes, or if the stall was more than 25s ago
 * @param reason what etcd waited for during that stall; null unless its threads showed it
 * @param culprit the processes or keys that caused the load, or why none is named; null if that is
 *     unknown
 */
public record Finding(
    String member,
    Cause cause,
    Severity severity,
    Instant since,
    String text,
    @Nullable Impact impact,
    @JsonSerialize(converter = Evidence.ToMap.class)
        @JsonDeserialize(converter = Evidence.FromMap.class)
        @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<Evidence> evidence,
    List<Step> advice,
    @Nullable StallPeriod latestStall,
    @Nullable StallReason reason,
    @Nullable LoadSource culprit) {

  /** The member name for a finding about the whole cluster. */
  public static final String CLUSTER = "cluster";

  /** The time from which etcd itself logs a request as slow. */
  private static final long NOTICEABLE_NANOS = 100_000_000;

  private static final Set<Measure> STALL_EVIDENCE =
      Set.of(
          Measure.LONGEST_FSYNC_SECONDS,
          Measure.HANGING_SECONDS,
          Measure.PAUSE_SECONDS,
          Measure.BLOCKED_SECONDS);

  /** Copies the lists. */
  public Finding {
    evidence = List.copyOf(evidence);
    advice = List.copyOf(advice);
  }

  /** Creates a finding without an impact or a culprit. */
  public Finding(
      String member,
      Cause cause,
      Severity severity,
      Instant since,
      String text,
      List<Evidence> evidence,
      List<Step> advice) {
    this(member, cause, severity, since, text, null, evidence, advice, null, null, null);
  }

  /** Returns the processes that caused the load, most important first, if they are known. */
  public List<Contributor> contributors() {
    return culprit == null ? List.of() : culprit.contributors();
  }

  /** Returns the longest stall that was measured for this finding in nanoseconds, or 0. */
  public long stallNanos() {
    return longestNanos(STALL_EVIDENCE);
  }

  /** Returns the longest of several measures in seconds, converted to nanoseconds, or 0. */
  public long longestNanos(Set<Measure> measures) {
    return Math.round(
        1e9 * measures.stream().mapToDouble(each -> each.of(evidence)).max().orElse(0));
  }

  /**
   * Returns what clients lose. It is empty for a note, and for a risk such as a nearly full disk.
   */
  public Optional<Harm.Kind> harm() {
    if (severity == Severity.INFO) {
      return Optional.empty();
    }
    if (impact != null
        && impact.effect() == Impact.Effect.LEADERSHIP_LOST
        && !member.equals(CLUSTER)) {
      return Optional.of(Harm.Kind.LEADER_LOST);
    }
    return Optional.ofNullable(
        switch (cause) {
          case NO_LEADER ->
              Measure.MEMBERS_RESPONDING.of(evidence) < Measure.QUORUM.of(evidence)
                  ? Harm.Kind.NO_QUORUM
                  : Harm.Kind.NO_LEADER;
          case ALARM -> Harm.Kind.WRITES_REFUSED;
          case WRITES_STALLED ->
              severity == Severity.CRITICAL ? Harm.Kind.WRITES_STALLED : Harm.Kind.SLOW_REQUESTS;
          case LEADER_FLAPPING -> Harm.Kind.LEADER_LOST;
          case MEMBER_DOWN, NETWORK_PARTITION -> Harm.Kind.MEMBER_OUT;
          case SLOW_REQUESTS, UNRESPONSIVE, RAFT_STUCK -> Harm.Kind.SLOW_REQUESTS;
          default ->
              stallNanos() > 0 || (impact != null && impact.delayNanos() >= NOTICEABLE_NANOS)
                  ? Harm.Kind.SLOW_REQUESTS
                  : null;
        });
  }

  /**
   * Returns whether the member reaches too few peers for a quorum. Its node cannot tell whether
   * they are down, or work without it.
   */
  public boolean isolated() {
    return Measure.QUORUM_UNSEEN.isIn(evidence);
  }

  /** Returns whether it is about a write of etcd, or a test write, that may still hang. */
  public boolean mayHang() {
    return Measure.HANGING_SECONDS.isIn(evidence)
        || Measure.PROBE_LONGEST_FSYNC_SECONDS.isIn(evidence);
  }

  /** Returns whether it is a hung write that no fsync and no thread has confirmed. */
  public boolean inferredHang() {
    return reason == null
        && Measure.HANGING_SECONDS.isIn(evidence)
        && !Measure.LONGEST_FSYNC_SECONDS.isIn(evidence);
  }

  /** Returns whether another finding has the same member and cause, which identify a finding. */
  public boolean isSameAs(Finding other) {
    return member.equals(other.member) && cause == other.cause;
  }

  /** Returns whether it only reports CPU steal, which can last for weeks without harm. */
  public boolean onlySteal() {
    return reason == null && Measure.CPU_STEAL_RATIO.isIn(evidence);
  }

  /** Returns a copy with a different severity. */
  public Finding withSeverity(Severity other) {
    return new Finding(
        member, cause, other, since, text, impact, evidence, advice, latestStall, reason, culprit);
  }

  /** Returns a copy with the given culprit. */
  public Finding withCulprit(LoadSource found) {
    return new Finding(
        member, cause, severity, since, text, impact, evidence, advice, latestStall, reason, found);
  }

  /** Returns a copy with more text and evidence at the end. */
  public Finding withMore(String moreText, List<Evidence> moreEvidence) {
    return new Finding(
        member,
        cause,
        severity,
        since,
        text + moreText,
        impact,
        Stream.concat(evidence.stream(), moreEvidence.stream()).toList(),
        advice,
        latestStall,
        reason,
        culprit);
  }

  Finding withEvidence(List<Evidence> other) {
    return new Finding(
        member, cause, severity, since, text, impact, other, advice, latestStall, reason, culprit);
  }

  /** Returns a copy with different advice. */
  public Finding withAdvice(List<Step> steps) {
    return new Finding(
        member,
        cause,
        severity,
        since,
        text,
        impact,
        evidence,
        steps,
        latestStall,
        reason,
        culprit);
  }

  /** Returns a copy with the given effect on clients. */
  public Finding withImpact(Impact newImpact) {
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
        reason,
        culprit);
  }

  /** Returns a copy with the time of the latest stall. */
  public Finding withLatestStall(@Nullable StallPeriod stall) {
    return new Finding(
        member, cause, severity, since, text, impact, evidence, advice, stall, reason, culprit);
  }

  /** Returns a copy with a measured reason, and the cause that it implies. */
  public Finding withReason(Cause implied, StallReason found) {
    return new Finding(
        member,
        implied,
        severity,
        since,
        text,
        impact,
        evidence,
        advice,
        latestStall,
        found,
        culprit);
  }

  /** Returns the status of the worst finding, or {@link Status#OK} if none needs action. */
  public static Status worst(List<Finding> findings) {
    return findings.stream().map(each -> each.severity.status()).reduce(Status.OK, Status::worse);
  }

  /**
   * Returns whether this can lead in place of another member's finding. That one must not be much
   * worse, name a reason that this one lacks, or have a step that protects the clients.
   */
  boolean isLike(Finding other) {
    return cause == other.cause
        && severity == other.severity
        && 2 * delayNanos() >= other.delayNanos()
        && (namesReason() || !other.namesReason())
        && other.advice.stream().noneMatch(Step::protectsClients);
  }

  private long delayNanos() {
    return Math.max(stallNanos(), impact == null ? 0 : impact.delayNanos());
  }

  private boolean namesReason() {
    return (reason != null && reason.kind() != WaitReason.DISK) || !contributors().isEmpty();
  }
}
