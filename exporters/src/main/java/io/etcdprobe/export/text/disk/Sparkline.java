package io.etcdprobe.export.text.disk;

import java.util.Collection;

/**
 * Draws latencies as a row of small bars on a logarithmic scale, so that each factor of ten adds
 * the same height.
 */
final class Sparkline {

  private static final String BARS = "▁▂▃▄▅▆▇█";
  private static final String ASCII = "_.-=+*%#";

  /**
   * The bottom of the scale. The bars span four powers of ten, from 100µs or less to 1s or more.
   */
  private static final double LOWEST_NANOS = 1e5;

  private static final double DECADES = 4;

  private Sparkline() {}

  static String of(Collection<Long> nanos, boolean unicode) {
    StringBuilder line = new StringBuilder();
    for (long value : nanos) {
      double height = Math.log10(Math.max(1, value) / LOWEST_NANOS) / DECADES;
      int bar = (int) Math.clamp(Math.floor(height * BARS.length()), 0.0, BARS.length() - 1.0);
      line.append((unicode ? BARS : ASCII).charAt(bar));
    }
    return line.toString();
  }
}
