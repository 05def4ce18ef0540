package io.etcdprobe.core.common.quorum;

/** Whether enough voters work to commit a write. */
public enum QuorumState {
  /** A majority is known to work. */
  KEPT,
  /** So many voters are known to be out that the rest is no majority. */
  LOST,
  /** The answer depends on voters whose state is unknown. */
  UNKNOWN
}
