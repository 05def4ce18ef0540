package io.etcdprobe.core.watch.sidecar;

import io.etcdprobe.core.common.json.Keyed;

/** The state of the low-rate disk probe. */
public enum ProbeState implements Keyed {
  /** The disk probe has not finished a test write yet. */
  STARTING,
  /** The disk probe makes its test writes at the full rate. */
  RUNNING,
  /** The disk is slow or failing, so the probe samples less often to avoid adding load. */
  BACKING_OFF,
  /** etcd is stopped, so the probe has removed its files and leaves the volume alone. */
  PAUSED,
  /** The user has disabled the probe. */
  OFF,
  /** The probe cannot write, and retries periodically. */
  FAILED;
}
