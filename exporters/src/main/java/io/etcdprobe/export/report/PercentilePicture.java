package io.etcdprobe.export.report;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.disk.Reason.Decision;
import io.etcdprobe.export.html.Plot;
import io.etcdprobe.export.html.Plot.Anchor;
import io.etcdprobe.export.html.Plot.Spot;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * How slow the slowest of a hundred, a thousand, ten thousand operations are: HdrHistogram's
 * picture with a logarithmic scale of latencies. The limits apply to the 99th percentile and cross
 * the curve there. The curve ends where the samples do.
 */
final class PercentilePicture {

  private static final int HEIGHT = 250;
  private static final int TOP = 6;
  private static final int BOTTOM = 226;
  private static final double P99 = 2;
  private static final double STEPS_PER_NINE = 40;
  private static final double LEAST_NINES = 2.4;

  /** With more nines, a telephone has room for the name of each second one only. */
  private static final double MOST_NAMED = 4.4;

  /** Pixels that two texts above each other need. */
  private static final int LINE = 15;

  /** Where the labels of the limits begin, in percent: between the axis labels and the p99. */
  private static final double LABEL_AT = 18;

  private PercentilePicture() {}

  /** A scale for several pictures that are compared. */
  static LatencyScale scale(double... nanos) {
    return LatencyScale.around(TOP, BOTTOM, nanos);
  }

  /**
   * The last percentile that samples carry: so few exceed it that with 95 % one of them was seen
   * (the rule of three). As a number of nines: 2 is 99 %.
   */
  static double nines(long samples) {
    return samples <= 3 ? 0 : Math.log10(samples / 3.0);
  }

  /** Whether samples carry a percentile. */
  static boolean carry(long samples, double quantile) {
    return samples * (1 - quantile) >= 3 - 1e-6;
  }

  /** {@code 99.9 %}, {@code 99.97 %}: rounded down, as the samples do not carry more. */
  static String percentile(double nines) {
    int digits = Math.max(0, (int) Math.ceil(nines - 1e-9) - 2);
    double unit = Math.pow(10, digits);
    double percent = Math.floor((100 - 100 * Math.pow(10, -nines)) * unit + 1e-6) / unit;
    return String.format(Locale.ROOT, "%." + digits + "f%%", percent);
  }

  /**
   * Draws the picture.
   *
   * @param name of the operations, as a plural
   * @param decision the judgement of the 99th percentile; null without one
   */
  static Plot plot(
      String name, LatencyProfile profile, @Nullable Decision decision, LatencyScale scale) {
    double end = nines(profile.count());
    double last = Math.max(LEAST_NINES, Math.log10(Math.max(1, profile.count())) + 0.2);
    Plot plot = new Plot("Percentiles of " + name, described(profile, decision), HEIGHT);
    plot.box("unseen", new Spot(x(end, last), TOP), 100 - x(end, last), BOTTOM - TOP);
    grid(plot, scale, last);
    if (decision != null) {
      limits(plot, decision, scale);
    }
    curve(plot, profile, scale, end, last);
    for (double nanos : scale.decades()) {
      plot.text("tick", new Spot(0, scale.y(nanos) - 3), Anchor.START, LatencyText.of(nanos));
    }
    if (decision != null) {
      interval(plot, decision, scale, x(P99, last));
    }
    return plot;
  }

  private static double x(double nines, double last) {
    return 100 * nines / last;
  }

  private static void grid(Plot plot, LatencyScale scale, double last) {
    for (double nanos : scale.decades()) {
      plot.across("grid", scale.y(nanos));
    }
    plot.across("base", BOTTOM);
    plot.text("tick", new Spot(x(Math.log10(2), last), BOTTOM + 16), Anchor.MIDDLE, "50%");
    int named = last > MOST_NAMED ? 2 : 1;
    for (int nines = 1; nines < last - 0.1; nines++) {
      double x = x(nines, last);
      plot.line("grid", new Spot(x, TOP), new Spot(x, BOTTOM + 4));
      if (nines % named == 0) {
        plot.text(
            "tick",
            new Spot(x, BOTTOM + 16),
            x > 97 ? Anchor.END : Anchor.MIDDLE,
            percentile(nines));
      }
    }
  }

  private static void limits(Plot plot, Decision decision, LatencyScale scale) {
    double soft = scale.y(decision.limits().soft());
    double hard = scale.y(decision.limits().hard());
    plot.across("limit warning", soft);
    plot.across("limit critical", hard);
    // The soft limit's text stands below its line, so that it never meets the other one.
    plot.text(
        "name warning",
        new Spot(LABEL_AT, soft + LINE - 3),
        Anchor.START,
        "p99 warning " + LatencyText.of(decision.limits().soft()));
    plot.text(
        "name critical",
        new Spot(LABEL_AT, hard - 4),
        Anchor.START,
        "p99 critical " + LatencyText.of(decision.limits().hard()));
  }

  private static void curve(
      Plot plot, LatencyProfile profile, LatencyScale scale, double end, double last) {
    List<Spot> curve = new ArrayList<>();
    for (int step = 0; step <= end * STEPS_PER_NINE; step++) {
      double nines = step / STEPS_PER_NINE;
      curve.add(new Spot(x(nines, last), scale.y(profile.quantileNanos(1 - Math.pow(10, -nines)))));
    }
    if (curve.size() > 1) {
      plot.curve("curve", curve);
    }
    plot.dot(
        "single",
        new Spot(x(Math.log10(Math.max(1, profile.count())), last), scale.y(profile.maxNanos())));
  }

  /** The judged percentile: an upright line over its interval, open where it has no end. */
  private static void interval(Plot plot, Decision decision, LatencyScale scale, double x) {
    double high = Double.isFinite(decision.high()) ? scale.y(decision.high()) : TOP;
    plot.line("interval", new Spot(x, scale.y(decision.low())), new Spot(x, high));
    plot.dot("value", new Spot(x, scale.y(decision.measured())));
  }

  /** The figures of the picture as a sentence without a full stop. */
  private static String described(LatencyProfile profile, @Nullable Decision decision) {
    return "Half took at most "
        + LatencyText.of(profile.quantileNanos(0.5))
        + (decision == null
            ? ""
            : ", 99% at most "
                + LatencyText.of(decision.measured())
                + " (95%: "
                + LimitStrip.of(decision.low(), "ns")
                + " to "
                + LimitStrip.of(decision.high(), "ns")
                + ")")
        + "; the longest (circle) took "
        + LatencyText.of(profile.maxNanos());
  }
}
