package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.Suspicion;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of one evaluation, with the steps that led to it.
 *
 * @param facts what the readings showed
 * @param fired every suspicion of every rule, including suppressed ones
 * @param findings the open findings, worst first
 * @param longestCommitStallNanos the longest {@link Facts#commitStallNanos} of the last minute
 */
public record Evaluation(
    Facts facts, List<Fired> fired, List<Finding> findings, long longestCommitStallNanos) {

  /**
   * A suspicion and what became of it.
   *
   * @param rule the name of the rule's class
   * @param suppressed null if nothing suppressed it
   */
  public record Fired(String rule, Suspicion suspicion, @Nullable Suppressed suppressed) {}

  /**
   * Why a suspicion is not reported.
   *
   * @param by the cause that explains it
   * @param recent whether that cause is a recent finding instead of a present suspicion
   */
  public record Suppressed(Suspicion by, boolean recent, Suppression row) {}
}
