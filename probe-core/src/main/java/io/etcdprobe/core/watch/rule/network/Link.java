package io.etcdprobe.core.watch.rule.network;

import io.etcdprobe.core.watch.rule.Suspicion;
import java.util.List;

/** What one source knows about the link between two members. It blames nobody. */
sealed interface Link permits KernelLink, RequestLink, ReportedLink {
  /** Whether a link has the fault of another one. */
  enum Match {
    SAME,
    CLEAR,
    UNKNOWN
  }

  /** Returns the names of the two members. The fault was seen on the way to the second. */
  List<String> ends();

  /** Returns whether this source alone proves a fault. */
  boolean faulty();

  /** Returns whether this source proves that there is none. */
  boolean healthy();

  /** Compares this link with a faulty one. To share a proven fault needs less evidence. */
  Match compare(Link faulty);

  /** Returns whether this source shows on which side the fault is, and it is that member's. */
  default boolean locates(String member) {
    return false;
  }

  /** Describes the fault. */
  Suspicion describe(Blame blame);
}
