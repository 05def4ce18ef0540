package io.etcdprobe.export.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.export.Reports;
import io.etcdprobe.export.html.Plot;
import io.etcdprobe.export.html.Plot.Polyline;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PercentilePictureTest {

  @ParameterizedTest
  @CsvSource({"3, 0%", "30, 90%", "300, 99%", "590, 99.4%", "3000, 99.9%", "9000, 99.96%"})
  void highestPlottedPercentileHasThreeSamplesAboveIt(long samples, String last) {
    assertThat(PercentilePicture.percentile(PercentilePicture.nines(samples))).isEqualTo(last);
  }

  @ParameterizedTest
  @CsvSource({"299, 0.99, false", "300, 0.99, true", "2999, 0.999, false", "3000, 0.999, true"})
  void estimatesPercentileOnlyWithEnoughSamples(long samples, double quantile, boolean expected) {
    assertThat(LatencyProfile.supports(samples, quantile)).isEqualTo(expected);
  }

  @Test
  void endsCurveAtHighestPercentileThatHasEnoughSamples() {
    assertThat(endOfCurve(100)).isLessThan(percentOf(100, 0.98));
    assertThat(endOfCurve(9000)).isBetween(percentOf(9000, 0.999), percentOf(9000, 0.9997));
  }

  /** Returns the x position at which the curve ends, in percent of the chart's width. */
  private static double endOfCurve(int samples) {
    Plot plot =
        PercentilePicture.plot(
            "x",
            Reports.profile(samples, Reports.MILLI, 0, 0),
            null,
            PercentilePicture.scale(Reports.MILLI));
    String points =
        plot.shapes().stream()
            .filter(Polyline.class::isInstance)
            .map(curve -> ((Polyline) curve).points())
            .findFirst()
            .orElseThrow();
    return Double.parseDouble(points.substring(points.lastIndexOf(' '), points.lastIndexOf(',')));
  }

  private static double percentOf(int samples, double quantile) {
    double right = Math.max(2.4, Math.log10(samples) + 0.2);
    return -100 * Math.log10(1 - quantile) / right;
  }
}
