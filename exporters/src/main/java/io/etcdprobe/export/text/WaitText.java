package io.etcdprobe.export.text;

import io.etcdprobe.core.attribution.host.Place;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.text.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Describes the measured reason for a stall. The texts have no final period. */
public record WaitText(StallReason reason) {
  /**
   * A part of the sampled time.
   *
   * @param ratio the fraction of the sampled time, 0 to 1
   */
  public record Share(String label, double ratio) {
    /** Returns a phrase such as {@code 92% I/O limit}. */
    public String text() {
      return (ratio < 0.005 ? "<1" : Long.toString(Math.round(100 * ratio))) + "% " + label;
    }
  }

  /** Returns the share of each reason, largest first, followed by the time without a wait. */
  public List<Share> shares() {
    double sampled = Math.max(1, reason.sampledNanos());
    List<Share> shares = new ArrayList<>();
    reason
        .waitedNanos()
        .forEach((kind, nanos) -> shares.add(new Share(kind.text(), nanos / sampled)));
    shares.sort(Comparator.comparingDouble(Share::ratio).reversed());
    double rest = 1 - shares.stream().mapToDouble(Share::ratio).sum();
    if (rest >= 0.005) {
      shares.add(new Share(reason.sampledNanos() == 0 ? "not sampled" : "no wait seen", rest));
    }
    return shares;
  }

  /** Returns a phrase such as {@code 4.9s sampled}. */
  public String sampled() {
    return LatencyText.of(reason.sampledNanos()) + " sampled";
  }

  /** Returns a line such as {@code 92% I/O limit, 8% no wait seen (4.9s sampled)}. */
  public String division() {
    return shares().stream().map(Share::text).collect(Collectors.joining(", "))
        + " ("
        + sampled()
        + ")";
  }

  /** Returns the exact place of the reason, such as a cgroup file, or an empty string. */
  public String where() {
    WaitDetail detail = reason.detail();
    if (detail == null) {
      return "";
    }
    return switch (reason.kind()) {
      case DISK, DEVICE, BUSY_DEVICE, DISCARDS, SLOW_LAYER, BLOCKED_LAYER ->
          "device " + detail.place();
      case FROZEN_FILESYSTEM -> "mount point " + detail.place();
      case STOPPED -> "PID " + detail.place();
      default -> (detail.limit().isEmpty() ? "" : detail.limit() + " in ") + detail.place();
    };
  }

  /** Returns a sentence that names what has the limit, or an empty string if there is no limit. */
  public String limitOwner() {
    return limitOwner("The");
  }

  private String limitOwner(String article) {
    WaitDetail detail = reason.detail();
    if (detail == null || detail.limit().isEmpty()) {
      return "";
    }
    return article
        + (reason.kind() == WaitReason.CPU_WAIT ? " weight of " + detail.limit() : " limit")
        + " is set on "
        + owner(detail);
  }

  /** Returns {@link #limitOwner()} as a phrase that starts in lowercase. */
  public String limitNote() {
    return limitOwner("the");
  }

  /** Returns the container, pod, unit or cgroup that has a limit. */
  public static String owner(WaitDetail limit) {
    String group = limit.place().replaceFirst("/[^/]*$", "");
    // A user's own systemd is not what has the limit.
    Place place = Place.isDelegated(group) ? Place.UNKNOWN : Place.of(group).brief();
    if (place.container() != null) {
      return "container " + place.container();
    }
    if (place.pod() != null) {
      return "pod " + place.pod();
    }
    return place.unit() != null ? Step.name(place.unit()) : "the cgroup " + Step.name(group);
  }
}
