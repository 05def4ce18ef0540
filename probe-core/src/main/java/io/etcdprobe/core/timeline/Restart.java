package io.etcdprobe.core.timeline;

import io.etcdprobe.core.common.latency.LatencyText;
import java.time.Duration;
import java.time.Instant;

/**
 * A time in which one member was away and came back, and no source shows other harm.
 *
 * @param member the member's name
 * @param from when it went away, in UTC
 * @param to when it was back, in UTC
 * @param clean whether a log shows a clean shutdown. Otherwise it may have crashed
 * @param witnessed whether a source shows the other members in that time. Its own log does not
 */
public record Restart(String member, Instant from, Instant to, boolean clean, boolean witnessed) {

  /** The longest time for which a member may be away. It is long enough for a reboot. */
  public static final Duration LONGEST = Duration.ofMinutes(10);

  /** The longest gap in a crash loop. The kubelet waits up to 5 minutes before a restart. */
  public static final Duration BACKOFF = Duration.ofMinutes(6);

  /** This many restarts of one member in a row are a loop. */
  public static final int LOOP = 3;

  /** Returns a phrase such as {@code restarted, 48s, quorum kept}. */
  public String text() {
    Duration away = Duration.between(from, to);
    return "restarted"
        + (away.toSeconds() == 0 ? "" : ", " + LatencyText.span(away))
        + (witnessed ? ", quorum kept" : "");
  }
}
