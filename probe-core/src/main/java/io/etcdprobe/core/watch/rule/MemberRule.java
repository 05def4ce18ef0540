package io.etcdprobe.core.watch.rule;

import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A rule that looks at one member after the other and suspects each of them at most once. */
interface MemberRule extends Rule {

  /** The suspicion of a member; null if there is none. */
  @Nullable Suspicion suspect(MemberWindow member, ClusterWindow cluster);

  @Override
  default List<Suspicion> suspect(ClusterWindow cluster) {
    List<Suspicion> suspicions = new ArrayList<>();
    for (MemberWindow member : cluster.members()) {
      Suspicion suspicion = suspect(member, cluster);
      if (suspicion != null) {
        suspicions.add(suspicion);
      }
    }
    return suspicions;
  }
}
