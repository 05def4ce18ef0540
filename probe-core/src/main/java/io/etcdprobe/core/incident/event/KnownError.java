package io.etcdprobe.core.incident.event;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import java.util.List;

/**
 * An error whose cause and fix are known.
 *
 * @param cause the cause that the error indicates
 * @param meaning a one-sentence explanation, in which {@code %} is a placeholder for the member
 * @param fix the steps, with the same placeholder; empty if the advice for the cause applies
 */
public record KnownError(Cause cause, String meaning, List<Step> fix) {

  /** The placeholder, in an etcdctl command of a fix, for the ID of the member with the error. */
  public static final String MEMBER_ID = "ID";

  public KnownError {
    fix = List.copyOf(fix);
  }

  /**
   * Returns whether the advice for this error applies to the given cause. Advice for a certificate
   * error also applies to {@link Cause#CERTIFICATE_EXPIRY}, which means that the certificates
   * expired on all members.
   */
  public boolean explains(Cause other) {
    return other == cause || (other == Cause.CERTIFICATE_EXPIRY && cause == Cause.CERTIFICATE);
  }

  /** Works like {@link #advice(String)}, but uses what the error's text names. */
  public List<Step> advice(String member, String text) {
    List<Step> change = cause == Cause.CONFIGURATION ? FlagError.steps(text, member) : List.of();
    return change.isEmpty()
        ? advice(member)
        : Step.concat(Cause.forMember(List.of(Step.of(meaning)), member), change);
  }

  /** Explains in full sentences what the error means and how to fix it on the given member. */
  public List<Step> advice(String member) {
    return Step.concat(
        Cause.forMember(List.of(Step.of(meaning)), member),
        fix.isEmpty() ? cause.advice(member) : Cause.forMember(fix, member));
  }
}
