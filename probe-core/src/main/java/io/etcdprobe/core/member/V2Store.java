package io.etcdprobe.core.member;

import io.etcdprobe.core.common.json.Keyed;

/**
 * The state of the old v2 store, as seen through a member's v2 API. etcd 3.6 requires the store to
 * be empty.
 */
public enum V2Store implements Keyed {
  /** The store has no keys. */
  EMPTY,
  /** The store has keys, or v2 authentication is set up. */
  IN_USE,
  /** The v2 API is disabled, so any old keys are not visible. */
  HIDDEN
}
