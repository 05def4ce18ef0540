package io.etcdprobe.export.html;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.timing.ElectionTiming;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/**
 * Computes the geometry of the latency histogram in {@code watch/latency.jte}. The latency axis is
 * logarithmic. It has markers for the heartbeat interval and for the latency that can trigger an
 * election. Bar heights are logarithmic too, so that a single stall among thousands of samples is
 * visible. Coordinates are in SVG view box units.
 */
public final class LatencyPicture {

  public static final int WIDTH = 460;
  public static final int HEIGHT = 230;
  public static final int LEFT = 8;
  public static final int RIGHT = 452;
  private static final int TOP = 42;
  public static final int BOTTOM = 204;
  private static final int LABEL_ROW = 16;
  private static final int BARS_PER_DECADE = 8;
  private static final int LAST_DECADE = 13;

  /** A vertical line from {@code top} to the axis, and its label. */
  public record Marker(String style, double x, double top, Label label) {}

  /** A text label with its position and SVG {@code text-anchor}. */
  public record Label(String text, double x, double y, String anchor) {}

  /** A histogram bar that rises from the horizontal axis. */
  public record Bar(String style, double x, double width, double height) {}

  private final LatencyProfile profile;
  private final ElectionTiming timing;
  private final Axis axis;

  /** Lays out the histogram of a latency profile, which must have at least one sample. */
  public LatencyPicture(LatencyProfile profile, ElectionTiming timing) {
    this.profile = profile;
    this.timing = timing;
    axis = Axis.of(profile, timing);
  }

  /** The latency axis. It ranges from 10^first to 10^last nanoseconds. */
  private record Axis(int first, int last) {

    static Axis of(LatencyProfile profile, ElectionTiming timing) {
      long longest = Math.max(profile.maxNanos(), timing.leadershipLostNanos());
      int first = (int) Math.floor(Math.log10(Math.max(1, profile.minNanos())));
      int last = (int) Math.ceil(Math.log10(longest));
      return new Axis(first, Math.clamp(last, first + 1, LAST_DECADE));
    }

    double x(double nanos) {
      double share = (Math.log10(Math.max(1, nanos)) - first) / (last - first);
      return LEFT + Math.clamp(share, 0, 1) * (RIGHT - LEFT);
    }

    /** Returns the latency at the lower edge of a bar, in nanoseconds. */
    double edge(int bar) {
      return Math.pow(10, first + bar / (double) BARS_PER_DECADE);
    }

    int bars() {
      return (last - first) * BARS_PER_DECADE;
    }
  }

  /** Returns the number of samples. */
  public long samples() {
    return profile.count();
  }

  /** Describes the picture for screen readers. */
  public String description() {
    return ("Distribution of %s fsyncs: half within %s, 99%% within %s, the longest %s; %s"
            + " over the heartbeat interval (%s), %s long enough to trigger an election (%s)")
        .formatted(
            profile.count(),
            LatencyText.of(profile.quantileNanos(0.5)),
            LatencyText.of(profile.quantileNanos(0.99)),
            LatencyText.of(profile.maxNanos()),
            profile.countAtLeast(timing.heartbeatNanos()),
            LatencyText.of(timing.heartbeatNanos()),
            profile.countAtLeast(timing.leadershipAtRiskNanos()),
            LatencyText.of(timing.leadershipAtRiskNanos()));
  }

  /** Returns a grid line for each power of ten. */
  public List<Marker> ticks() {
    List<Marker> ticks = new ArrayList<>();
    for (int decade = axis.first; decade <= axis.last; decade++) {
      double nanos = Math.pow(10, decade);
      double x = axis.x(nanos);
      String anchor = decade == axis.first ? "start" : decade == axis.last ? "end" : "middle";
      ticks.add(
          new Marker("grid", x, TOP, new Label(LatencyText.of(nanos), x, BOTTOM + 18, anchor)));
    }
    return ticks;
  }

  /** Returns the bars that contain samples. */
  public List<Bar> bars() {
    Histogram histogram = profile.histogram();
    long[] counts = new long[axis.bars()];
    long maxCount = 1;
    for (int bar = 0; bar < counts.length; bar++) {
      long low = (long) Math.ceil(axis.edge(bar));
      long high = Math.max(low, (long) Math.ceil(axis.edge(bar + 1)) - 1);
      counts[bar] = histogram.getCountBetweenValues(low, high);
      maxCount = Math.max(maxCount, counts[bar]);
    }
    List<Bar> bars = new ArrayList<>();
    for (int bar = 0; bar < counts.length; bar++) {
      if (counts[bar] > 0) {
        bars.add(bar(bar, Math.log1p(counts[bar]) / Math.log1p(maxCount)));
      }
    }
    return bars;
  }

  private Bar bar(int bar, double share) {
    double left = axis.x(axis.edge(bar));
    double right = axis.x(axis.edge(bar + 1));
    double height = Math.max(3, share * (BOTTOM - TOP - 4));
    return new Bar(look(axis.edge(bar + 1)), left + 0.5, Math.max(1, right - left - 1), height);
  }

  /**
   * Returns the CSS class for a bar's color. A bar covers a range of latencies, and the upper end
   * of the range determines the color. The reason is that any sample in the bar could be that slow.
   */
  private String look(double nanos) {
    return nanos > timing.leadershipAtRiskNanos()
        ? "risk"
        : nanos > timing.heartbeatNanos() ? "late" : "well";
  }

  /**
   * Returns two vertical markers. One shows the heartbeat interval, and the other shows the latency
   * that can trigger an election. The labels are placed on the side that has more space. Each label
   * has its own row, so that no line crosses a label.
   */
  public List<Marker> limits() {
    boolean left = axis.x(timing.leadershipAtRiskNanos()) > (LEFT + RIGHT) / 2.0;
    return List.of(
        limit(timing.heartbeatNanos(), "heartbeat", "late", left, left ? 1 : 0),
        limit(timing.leadershipAtRiskNanos(), "election", "risk", left, left ? 0 : 1));
  }

  private Marker limit(long nanos, String name, String style, boolean left, int row) {
    double x = axis.x(nanos);
    double y = LABEL_ROW * (row + 1);
    String text = name + " " + LatencyText.of(nanos);
    return new Marker(
        style, x, y - 10, new Label(text, left ? x - 5 : x + 5, y, left ? "end" : "start"));
  }

  /** Formats a coordinate. */
  public static String number(double value) {
    return String.format(Locale.ROOT, "%.1f", value);
  }
}
