package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.Suspicion;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of running all diagnosis rules once, including the intermediate steps.
 *
 * @param facts the facts that were derived from the members' responses
 * @param fired every problem that a rule suspected. This includes the problems that are not
 *     reported because another problem explains them
 * @param findings the open findings, most severe first
 * @param longestCommitStallNanos the longest time without a commit ({@link Facts#commitStallNanos})
 *     in the last minute
 */
public record Evaluation(
    Facts facts, List<Fired> fired, List<Finding> findings, long longestCommitStallNanos) {

  /**
   * A suspected problem, the rule that detected it, and whether another problem explains it.
   *
   * @param rule the name of the rule's class
   * @param explained why the problem is not reported; null if it is
   */
  public record Fired(String rule, Suspicion suspicion, @Nullable Explained explained) {}

  /**
   * The reason why a suspected problem is not reported.
   *
   * @param by the other problem, which explains the suspected problem
   * @param recent true if the other problem comes from a recent finding, false if the current run
   *     of the rules detected it
   */
  public record Explained(Suspicion by, boolean recent) {}
}
