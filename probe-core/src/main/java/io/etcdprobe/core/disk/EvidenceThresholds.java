package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.latency.QuantileInterval;

/**
 * The evidence that is needed for a decision, on {@link
 * io.etcdprobe.core.common.stat.ShareEvidence}'s scale.
 */
final class EvidenceThresholds {

  static final double OF_KEPT = -Math.log(QuantileInterval.ERROR_ABOVE);

  /** For commits, if few of them may decide as well: both errors together are that of a pass. */
  static final double OF_KEPT_BESIDE_FEW =
      -Math.log(QuantileInterval.ERROR_ABOVE - FewCommitsJudge.ERROR);

  static final double OF_BROKEN = -Math.log(QuantileInterval.ERROR_BELOW);

  private EvidenceThresholds() {}
}
