package io.etcdprobe.core.incident.event;

import io.etcdprobe.core.attribution.keys.SlowRequests;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.finding.Cause;

/**
 * Describes events using the text templates of their {@linkplain EventType types}. If the peer is
 * unknown, {@code {peer}} becomes "a peer" and {@code {name}} is left out.
 */
public final class EventText {

  private EventText() {}

  /**
   * Describes an event and appends its error text. For an event without error text, it appends
   * which data the slow requests accessed. An example is {@code exited with an error: crc
   * mismatch}.
   */
  public static String stated(Event event) {
    String quote = event.quote();
    String stated = quote.isEmpty() ? SlowRequests.text(event.requests()) : quote;
    return stated.isEmpty() ? of(event) : of(event) + ": " + stated;
  }

  /**
   * Describes an event without the member's name, such as {@code had 2 slow fsyncs of up to 1s}.
   */
  public static String of(Event event) {
    String peer = event.peer();
    String text = event.type().text();
    if (event.type() == EventType.LEADER_FOUND && peer.equals(event.member())) {
      return "leads";
    }
    if (event.type() == EventType.LEADER_LOST && peer.equals(event.member())) {
      text = "stopped being the leader{times}";
    }
    if (event.type() == EventType.REMOVED && peer.isEmpty()) {
      text = "was told that it was removed from the cluster";
    }
    if (event.type() == EventType.WARNED_OF) {
      peer = Cause.of(peer).map(Cause::text).orElse(peer);
    }
    if (event.type() == EventType.LEADER_FOUND && peer.isEmpty()) {
      return "follows a leader";
    }
    long count = event.count();
    double most = event.atMostSeconds();
    // Insert names last, because they may contain text that looks like a placeholder.
    return text.replace("{n}", Long.toString(count))
        .replace("{s}", count == 1 ? "" : "s")
        .replace("{times}", count == 1 ? "" : ", " + count + " times")
        .replace("{up to}", duration(event, " of ", " of up to ", ", ", ", the slowest "))
        .replace("{took}", duration(event, ", ", ", up to ", ", ", ", "))
        .replace("{by}", Double.isFinite(most) ? ", by up to " + seconds(most) : "")
        .replace("{name}", peer.isEmpty() ? "" : "{peer}")
        .replace("{peer}", peer.isEmpty() ? " a peer" : " " + peer);
  }

  /**
   * Formats the duration of an event. A log line gives an exact value, and a histogram gives a
   * range. If the event occurred several times, the longest duration is used.
   *
   * @param one the text before an exact duration, if the event occurred once
   * @param several the text before an exact duration, if the event occurred several times
   * @param oneBetween the text before a range, if the event occurred once
   * @param severalBetween the text before a range, if the event occurred several times
   */
  private static String duration(
      Event event, String one, String several, String oneBetween, String severalBetween) {
    if (!event.timed()) {
      return "";
    }
    double least = event.atLeastSeconds();
    double most = event.atMostSeconds();
    boolean alone = event.count() == 1;
    if (least == most) {
      return (alone ? one : several) + seconds(most);
    }
    return (alone ? oneBetween : severalBetween)
        + (Double.isInfinite(most)
            ? "over " + seconds(least)
            : "between " + seconds(least) + " and " + seconds(most));
  }

  private static String seconds(double seconds) {
    return LatencyText.of(seconds * 1e9);
  }
}
