package io.etcdprobe.core.watch.rule;

import io.etcdprobe.core.watch.window.ClusterWindow;
import java.util.List;

/** Detects one kind of problem. */
public interface Rule {

  /** Returns the suspicions for this window. */
  List<Suspicion> suspect(ClusterWindow cluster);
}
