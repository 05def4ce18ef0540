package io.etcdprobe.core.watch.rule.network;

import java.util.List;

/**
 * One explanation of a link's fault.
 *
 * @param member the member whose network would be at fault, or {@code cluster}
 * @param same the peers to which its links have that fault, sorted
 * @param clear the peers to which they are known not to have it
 */
record Blame(String member, List<String> same, List<String> clear) {
  /** Returns whether the member has a good link, so that its interface cannot be the cause. */
  boolean cleared() {
    return !clear.isEmpty();
  }
}
