package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.json.Keyed;

/** How bad a finding is, from mild to bad. */
public enum Severity implements Keyed {
  /** Worth knowing; nothing has to be done today. */
  INFO,

  /** The member or the cluster is not as it should be; look at it. */
  WARNING,

  /** The control plane suffers, or will with the next stall or failure; act. */
  CRITICAL;
}
