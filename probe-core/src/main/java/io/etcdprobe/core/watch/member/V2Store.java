package io.etcdprobe.core.watch.member;

import io.etcdprobe.core.common.json.Keyed;

/** What a member's v2 API shows of the old v2 store, which etcd 3.6 requires to be empty. */
public enum V2Store implements Keyed {
  /** It has no keys. */
  EMPTY,
  /** It has keys, or v2 authentication is set up. */
  IN_USE,
  /** The v2 API is turned off, so keys from an earlier time would not show. */
  HIDDEN
}
