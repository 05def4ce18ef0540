package io.etcdprobe.core.timeline;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.latency.LatencyText;
import java.time.Duration;
import java.time.Instant;

/**
 * A time in which one member was away and came back, and no source shows other harm.
 *
 * @param member the member's name
 * @param from when it went away, in UTC
 * @param to when it was back, in UTC
 * @param kind the work that the sources show
 * @param clean whether a source shows a clean shutdown or a removal. Otherwise it may have crashed
 * @param witnessed whether a source shows the other members in that time. Its own log does not
 */
public record Restart(
    String member, Instant from, Instant to, Kind kind, boolean clean, boolean witnessed) {

  /** The work during a restart (decision 0092). */
  public enum Kind implements Keyed {
    /** No source shows more than the restart. */
    RESTART("restarted"),
    /** Its pod was replaced, as after a change of its manifest. */
    NEW_POD("restarted in a new pod"),
    /** It came back with a newer version of etcd. */
    UPGRADE("was upgraded"),
    /** Its node booted. */
    REBOOT("rebooted"),
    /** It was removed from the cluster. */
    REMOVAL("left the cluster"),
    /** It was added to the cluster. */
    JOIN("joined the cluster"),
    /** It was removed from the cluster, and came back as a new member. */
    REJOIN("left and rejoined");

    private final String text;

    Kind(String text) {
      this.text = text;
    }

    /** Returns whether the member list changed. */
    public boolean ofMembership() {
      return this == REMOVAL || this == JOIN || this == REJOIN;
    }
  }

  /** The longest time for which a member may be away. It is long enough for a reboot. */
  public static final Duration LONGEST = Duration.ofMinutes(10);

  /** The longest gap in a crash loop. The kubelet waits up to 5 minutes before a restart. */
  public static final Duration BACKOFF = Duration.ofMinutes(6);

  /** This many restarts of one member in a row are a loop. */
  public static final int LOOP = 3;

  /**
   * Returns whether a time may belong to the election after a removal. A leader that is removed
   * does not hand over, so requests wait for one election timeout.
   */
  public boolean inElection(Instant begin, Instant end) {
    return (kind == Kind.REMOVAL || kind == Kind.REJOIN)
        && Duration.between(from, begin).abs().compareTo(Timeline.GAP) <= 0
        && end.isBefore(from.plus(Timeline.GAP.multipliedBy(3)));
  }

  /** Returns a phrase such as {@code restarted, 48s, quorum kept}. */
  public String text() {
    Duration away = Duration.between(from, to);
    if (kind == Kind.REMOVAL || kind == Kind.JOIN) {
      return kind.text;
    }
    return kind.text
        + (kind == Kind.REBOOT && !clean ? " without a shutdown" : "")
        + (away.toSeconds() == 0 ? "" : ", " + LatencyText.span(away))
        + (witnessed ? ", quorum kept" : "");
  }
}
