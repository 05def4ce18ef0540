package io.etcdprobe.core.watch.rule;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.fact.OwnLoad;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A problem that a rule suspects at one moment. If it lasts, it is reported to the user as a
 * finding.
 *
 * @param member the member's name, or {@link io.etcdprobe.core.finding.Finding#CLUSTER}
 * @param afterNanos how long the suspicion must last before it is reported
 * @param unrelatedToDisk true if this problem must never be treated as the cause of the member's
 *     disk problems. One reason is that the problem concerns the whole machine, so it may not
 *     affect the member. Another reason is that the disk rules already ignore the periods with this
 *     problem
 * @param measured whether the problem was measured directly. If so, it is never treated as the
 *     effect of another problem
 */
public record Suspicion(
    String member,
    Cause cause,
    Severity severity,
    String text,
    List<Evidence> evidence,
    List<Step> advice,
    long afterNanos,
    boolean unrelatedToDisk,
    boolean measured) {

  public Suspicion {
    evidence = List.copyOf(evidence);
    advice = List.copyOf(advice);
  }

  /**
   * Creates a suspicion that is reported without a delay. It starts with the default advice for
   * {@code cause}, and has no text or evidence yet.
   */
  public static Suspicion of(String member, Cause cause, Severity severity) {
    return new Suspicion(
        member, cause, severity, "", List.of(), cause.advice(member), 0, false, false);
  }

  /** Creates a suspicion about a watched member, with the default advice and no text yet. */
  public static Suspicion of(MemberWindow member, Cause cause, Severity severity) {
    return of(member.name(), cause, severity);
  }

  /** Returns a copy with the given text. */
  public Suspicion text(String other) {
    return new Suspicion(
        member, cause, severity, other, evidence, advice, afterNanos, unrelatedToDisk, measured);
  }

  /** Returns a copy with one more evidence value. */
  public Suspicion evidence(String key, double value, String source) {
    return evidence(List.of(new Evidence(key, value, source)));
  }

  /** Returns a copy with one more value that decisions depend on. */
  public Suspicion evidence(Measure measure, double value, String source) {
    return evidence(measure.key(), value, source);
  }

  /** Returns a copy with additional evidence. */
  public Suspicion evidence(List<Evidence> more) {
    List<Evidence> all = Stream.concat(evidence.stream(), more.stream()).toList();
    return new Suspicion(
        member, cause, severity, text, all, advice, afterNanos, unrelatedToDisk, measured);
  }

  /** Returns a copy with advice that replaces the default advice of the cause. */
  public Suspicion advice(Step... steps) {
    return advice(List.of(steps));
  }

  /** Works like {@link #advice(Step...)}. */
  public Suspicion advice(List<Step> other) {
    return new Suspicion(
        member, cause, severity, text, evidence, other, afterNanos, unrelatedToDisk, measured);
  }

  /**
   * Returns a copy that also describes the client load on etcd and gives advice about that load.
   *
   * @param load the client load that keeps etcd busy. If it is null, this suspicion is returned
   *     unchanged
   */
  public Suspicion under(@Nullable OwnLoad load) {
    return load == null
        ? this
        : text(text + ", while " + load.text())
            .evidence(load.evidence())
            .advice(Cause.CLIENT_LOAD.advice(member));
  }

  /** Returns a copy that is reported only after the problem has lasted for {@code nanos}. */
  public Suspicion after(long nanos) {
    return new Suspicion(
        member, cause, severity, text, evidence, advice, nanos, unrelatedToDisk, measured);
  }

  /** Returns a copy that is never treated as the cause of the member's disk problems. */
  public Suspicion asUnrelatedToDisk() {
    return new Suspicion(
        member, cause, severity, text, evidence, advice, afterNanos, true, measured);
  }

  /**
   * Returns a copy whose problem is marked as measured directly. Such a problem is never treated as
   * the effect of another problem.
   */
  public Suspicion asMeasured() {
    return new Suspicion(
        member, cause, severity, text, evidence, advice, afterNanos, unrelatedToDisk, true);
  }

  /** Returns a copy with the given severity. */
  public Suspicion withSeverity(Severity other) {
    return new Suspicion(
        member, cause, other, text, evidence, advice, afterNanos, unrelatedToDisk, measured);
  }

  /** Returns a copy with another cause. */
  public Suspicion withCause(Cause other) {
    return new Suspicion(
        member, other, severity, text, evidence, advice, afterNanos, unrelatedToDisk, measured);
  }
}
