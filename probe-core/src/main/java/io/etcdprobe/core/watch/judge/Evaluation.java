package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.Suspicion;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of one evaluation, including its intermediate steps.
 *
 * @param facts the facts derived from the readings
 * @param fired every suspicion of every rule, including suppressed ones
 * @param findings the open findings, most severe first
 * @param longestCommitStallNanos the longest {@link Facts#commitStallNanos} of the last minute
 */
public record Evaluation(
    Facts facts, List<Fired> fired, List<Finding> findings, long longestCommitStallNanos) {

  /**
   * A suspicion, the rule that raised it, and whether it was suppressed.
   *
   * @param rule the name of the rule's class
   * @param suppressed why the suspicion was suppressed; null if it was not
   */
  public record Fired(String rule, Suspicion suspicion, @Nullable Suppressed suppressed) {}

  /**
   * The reason why a suspicion is not reported.
   *
   * @param by the cause that explains the suspicion
   * @param recent whether that cause is a recent finding instead of a current suspicion
   */
  public record Suppressed(Suspicion by, boolean recent, Suppression row) {}
}
