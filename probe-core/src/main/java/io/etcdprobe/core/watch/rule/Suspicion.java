package io.etcdprobe.core.watch.rule;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.fact.OwnLoad;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A problem suspected by a rule at one moment. If it lasts, it becomes a finding.
 *
 * @param member the member's name, or {@link io.etcdprobe.core.finding.Finding#CLUSTER}
 * @param afterNanos shortest duration before it is reported
 * @param unrelatedToDisk whether it never explains problems of the member's disk. Either it
 *     concerns the whole machine, not necessarily the member, or the disk's rules already exclude
 *     the moments in question
 * @param measured whether it is measured directly, so that it cannot be the effect of another
 *     problem
 */
public record Suspicion(
    String member,
    Cause cause,
    Severity severity,
    String text,
    List<Evidence> evidence,
    String advice,
    long afterNanos,
    boolean unrelatedToDisk,
    boolean measured) {

  /** Takes a copy of the list. */
  public Suspicion {
    evidence = List.copyOf(evidence);
  }

  /**
   * A suspicion from the member's own figures that is reported at once, still without a text. It
   * has the cause's advice.
   */
  public static Suspicion of(String member, Cause cause, Severity severity) {
    return new Suspicion(
        member, cause, severity, "", List.of(), cause.advice(member), 0, false, false);
  }

  /** Returns such a suspicion of a watched member. */
  public static Suspicion of(MemberWindow member, Cause cause, Severity severity) {
    return of(member.name(), cause, severity);
  }

  /** The same with this text. */
  public Suspicion text(String other) {
    return new Suspicion(
        member, cause, severity, other, evidence, advice, afterNanos, unrelatedToDisk, measured);
  }

  /** The same with one more figure. */
  public Suspicion evidence(String key, double value, String source) {
    return evidence(List.of(new Evidence(key, value, source)));
  }

  /** The same with more figures. */
  public Suspicion evidence(List<Evidence> more) {
    List<Evidence> all = Stream.concat(evidence.stream(), more.stream()).toList();
    return new Suspicion(
        member, cause, severity, text, all, advice, afterNanos, unrelatedToDisk, measured);
  }

  /** Returns the same with more specific advice than that of the cause. */
  public Suspicion advice(String other) {
    return new Suspicion(
        member, cause, severity, text, evidence, other, afterNanos, unrelatedToDisk, measured);
  }

  /**
   * Returns the same with the work that keeps etcd busy, and advice about that work.
   *
   * @param load null leaves the suspicion as it is
   */
  public Suspicion under(@Nullable OwnLoad load) {
    return load == null
        ? this
        : text(text + ", while " + load.text())
            .evidence(load.evidence())
            .advice(Cause.CLIENT_LOAD.advice(member));
  }

  /** The same, reported only if it lasts so long. */
  public Suspicion after(long nanos) {
    return new Suspicion(
        member, cause, severity, text, evidence, advice, nanos, unrelatedToDisk, measured);
  }

  /** The same, as no explanation of problems of the member's disk. */
  public Suspicion asUnrelatedToDisk() {
    return new Suspicion(
        member, cause, severity, text, evidence, advice, afterNanos, true, measured);
  }

  /** The same, as measured directly. */
  public Suspicion asMeasured() {
    return new Suspicion(
        member, cause, severity, text, evidence, advice, afterNanos, unrelatedToDisk, true);
  }

  /** The same with another severity. */
  public Suspicion withSeverity(Severity other) {
    return new Suspicion(
        member, cause, other, text, evidence, advice, afterNanos, unrelatedToDisk, measured);
  }
}
