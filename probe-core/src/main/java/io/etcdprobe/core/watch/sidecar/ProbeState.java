package io.etcdprobe.core.watch.sidecar;

import io.etcdprobe.core.common.json.Keyed;

/** The state of the low-rate probe. */
public enum ProbeState implements Keyed {
  /** It has no sample yet. */
  STARTING,
  /** It samples at its rate. */
  RUNNING,
  /** The disk is slow or failing: the probe samples less often, to add no load. */
  BACKING_OFF,
  /** Switched off by its user. */
  OFF,
  /** It cannot write; it tries again from time to time. */
  FAILED;
}
