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
 * Draws an HdrHistogram-style percentile chart with a logarithmic latency scale. It shows the
 * latency at p99, p99.9, p99.99 and so on. Horizontal lines show the warning and critical limits
 * for p99. The curve ends where there are too few samples to estimate a higher percentile.
 */
final class PercentilePicture {

  private static final int HEIGHT = 250;
  private static final int TOP = 6;
  private static final int BOTTOM = 226;
  private static final double P99 = 2;
  private static final double STEPS_PER_NINE = 40;
  private static final double MIN_NINES = 2.4;

  /**
   * The longest axis on which every percentile gets a label. The length is a number of nines: 2
   * means 99%, and 4 means 99.99%. On a longer axis, every second label is omitted so that the
   * labels fit on a phone screen.
   */
  private static final double MAX_FULLY_LABELED_NINES = 4.4;

  /** The vertical space that one line of label text needs, in pixels. */
  private static final int LINE = 15;

  /**
   * The x position of the warning and critical labels, in percent of the chart's width. This
   * position is between the axis labels and the p99 marker.
   */
  private static final double LABEL_AT = 18;

  private PercentilePicture() {}

  /**
   * Returns one latency scale that covers all given latencies, so that several charts can share it
   * and be compared.
   */
  static LatencyScale scale(double... nanos) {
    return LatencyScale.around(TOP, BOTTOM, nanos);
  }

  /**
   * Returns the highest percentile that can be estimated from the given number of samples. The
   * result is a number of nines: 2 means 99%, and 3 means 99.9%.
   *
   * <p>The percentile is chosen so that three samples are expected to be above it. There is then a
   * 95% probability that at least one sample really is above it (the statistical "rule of three").
   */
  static double nines(long samples) {
    return samples <= 3 ? 0 : Math.log10(samples / 3.0);
  }

  /**
   * Converts a number of nines to a percentile. For example, 3 nines are {@code 99.9%}, and 3.6
   * nines are {@code 99.97%}. Rounds down, because there are too few samples to estimate a higher
   * percentile.
   */
  static String percentile(double nines) {
    int digits = Math.max(0, (int) Math.ceil(nines - 1e-9) - 2);
    double unit = Math.pow(10, digits);
    double percent = Math.floor((100 - 100 * Math.pow(10, -nines)) * unit + 1e-6) / unit;
    return String.format(Locale.ROOT, "%." + digits + "f%%", percent);
  }

  /**
   * Draws the percentile chart.
   *
   * @param name the plural name of the measured operation, such as "fsyncs"
   * @param decision the result of checking the 99th percentile against its limits, or null if it
   *     was not checked
   */
  static Plot plot(
      String name, LatencyProfile profile, @Nullable Decision decision, LatencyScale scale) {
    double end = nines(profile.count());
    double last = Math.max(MIN_NINES, Math.log10(Math.max(1, profile.count())) + 0.2);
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
    if (decision != null && profile.supports(0.99)) {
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
    int named = last > MAX_FULLY_LABELED_NINES ? 2 : 1;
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
    // Put the warning label below its line, so that it never overlaps the critical label.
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

  /**
   * Draws the measured p99 with a vertical line for its confidence interval. If the interval has no
   * upper bound, the line extends to the top.
   */
  private static void interval(Plot plot, Decision decision, LatencyScale scale, double x) {
    double high = Double.isFinite(decision.high()) ? scale.y(decision.high()) : TOP;
    plot.line("interval", new Spot(x, scale.y(decision.low())), new Spot(x, high));
    plot.dot("value", new Spot(x, scale.y(decision.measured())));
  }

  /** Describes the chart's key values in one sentence, without a final period. */
  private static String described(LatencyProfile profile, @Nullable Decision decision) {
    return "Half took at most "
        + LatencyText.of(profile.quantileNanos(0.5))
        + (decision == null || !profile.supports(0.99)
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
