package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.common.latency.FigureText;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.MemberWindow;

/** Describes the timing that a finding depends on. */
public final class TimingText {

  private TimingText() {}

  /** The end of a text that names H or E, if their values are assumed; empty otherwise. */
  public static String assumed(MemberWindow member, ClusterWindow cluster) {
    MemberTiming known = cluster.knownTiming(member);
    return known.assumed()
        ? " (H = "
            + FigureText.nanos(known.timing().heartbeatNanos())
            + " and E = "
            + FigureText.nanos(known.timing().election().toNanos())
            + " assumed, as the member's timing is unknown; set heartbeat-interval and"
            + " election-timeout)"
        : "";
  }
}
