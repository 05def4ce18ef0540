package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.latency.QuantileInterval;

/**
 * The amount of evidence that a decision needs, on the scale of {@link
 * io.etcdprobe.core.common.stat.ShareEvidence}.
 */
final class EvidenceThresholds {

  static final double WITHIN_LIMIT = -Math.log(QuantileInterval.ERROR_ABOVE);

  /**
   * The threshold for commits when {@code FewCommitsJudge} can also pass them. The error
   * probabilities of the two tests add up to the error allowed for a pass.
   */
  static final double WITHIN_LIMIT_WITH_FEW_COMMITS =
      -Math.log(QuantileInterval.ERROR_ABOVE - FewCommitsJudge.ERROR);

  static final double ABOVE_LIMIT = -Math.log(QuantileInterval.ERROR_BELOW);

  private EvidenceThresholds() {}
}
