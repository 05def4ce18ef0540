package io.etcdprobe.export.html;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import io.etcdprobe.core.watch.heatmap.HeatmapRecorder;
import io.etcdprobe.core.watch.history.Tallies;
import io.etcdprobe.export.Heatmaps;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class HeatmapPictureTest {

  private static final Instant NOON = Instant.parse("2026-12-21T12:00:00Z");
  private static final long MILLI = 1_000_000;

  private static String rendered(Heatmap map) {
    return Templates.render("watch/heatmap.jte", new HeatmapPicture(map));
  }

  /** Collapses whitespace as a browser does, and inserts a line break between adjacent tags. */
  private static String normalized(String html) {
    return html.strip().replaceAll("\\s+", " ").replaceAll("> ?<", ">\n<") + "\n";
  }

  /**
   * The test data fills two adjacent columns of the heat map. After them comes a gap without
   * measurements. The last column is for the current time.
   */
  @Test
  void drawsCellsDataGapsThresholdLinesAndTimeLabels() {
    HeatmapRecorder recorder = new HeatmapRecorder("/var/lib/etcd", Duration.ofMinutes(5));
    for (int minute = 0; minute < 10; minute++) {
      recorder.add(NOON.plusSeconds(60L * minute).toEpochMilli(), 40 * MILLI);
    }
    recorder.add(NOON.plusSeconds(301).toEpochMilli(), 120 * MILLI);
    recorder.add(NOON.plusSeconds(3000).toEpochMilli(), 1000 * MILLI);

    String page = rendered(recorder.snapshot(NOON.plusSeconds(3100), "m1", ElectionTiming.DEFAULT));

    assertThat(normalized(page))
        .isEqualTo(
            """
            <details id="heatmap" class="card">
            <summary>fsync, last hour</summary>
            <p>Since 12:05 UTC, fsyncs took up to 1s, in each of 2 measured intervals of 5m.</p>
            <figure class="heatmap">
            <svg class="plot" width="100%" height="126" role="img" aria-labelledby="heatmap-title \
            heatmap-words">
            <title id="heatmap-title">fsync, last hour</title>
            <desc id="heatmap-words">From 11:55 to 12:51 UTC. Since 12:05 UTC, fsyncs took up \
            to 1s, in each of 2 measured intervals of 5m.</desc>
            <rect class="gap" x="0%" y="22" width="8.33%" height="84">
            </rect>
            <rect class="gap" x="25%" y="22" width="66.67%" height="84">
            </rect>
            <svg class="cells" y="22" width="100%" height="84" viewBox="0 -.5 12 6" \
            preserveAspectRatio="none">
            <path class="late" d="M2 4h1">
            </path>
            <path class="risk" d="M11 1h1">
            </path>
            <path class="s3" d="M1 5h2">
            </path>
            </svg>
            <line class="limit warning" x1="0%" y1="82.99" x2="100%" y2="82.99">
            </line>
            <text class="name warning" x="0%" y="86.99" dx="-4" text-anchor="end">100ms</text>
            <text class="name warning" x="0%" y="79.99" dx="4" text-anchor="start">heartbeat interval</text>
            <line class="limit critical" x1="0%" y1="38.61" x2="100%" y2="38.61">
            </line>
            <text class="name critical" x="0%" y="42.61" dx="-4" text-anchor="end">900ms</text>
            <text class="name critical" x="0%" y="35.61" dx="4" text-anchor="start">can trigger an election</text>
            <line class="base" x1="0%" y1="106" x2="100%" y2="106">
            </line>
            <line class="grid" x1="8.33%" y1="22" x2="8.33%" y2="110">
            </line>
            <text class="tick" x="8.33%" y="121" dx="0" text-anchor="middle">12:00</text>
            <line class="grid" x1="33.33%" y1="22" x2="33.33%" y2="110">
            </line>
            <text class="tick" x="33.33%" y="121" dx="0" text-anchor="middle">12:15</text>
            <line class="grid" x1="58.33%" y1="22" x2="58.33%" y2="110">
            </line>
            <text class="tick" x="58.33%" y="121" dx="0" text-anchor="middle">12:30</text>
            <line class="grid" x1="83.33%" y1="22" x2="83.33%" y2="110">
            </line>
            <text class="tick" x="83.33%" y="121" dx="0" text-anchor="middle">12:45</text>
            </svg>
            <figcaption>
            <ul class="key">
            <li>
            <i class="s0">
            </i>
            <i class="s1">
            </i>
            <i class="s2">
            </i>
            <i class="s3">
            </i> Share of the fsyncs in 5m: below 1%, 10%, 50%, and above</li>
            <li>
            <i class="late">
            </i> Longer than the heartbeat interval (100ms)</li>
            <li>
            <i class="risk">
            </i> Long enough to trigger an election (900ms)</li>
            <li>
            <i class="gap">
            </i> No data</li>
            </ul>
            <p>These are etcd-probe's own fsyncs in <code>
            <bdi>/var/lib/etcd</bdi>
            </code>, not those of etcd. Times are UTC.</p>
            </figcaption>
            </figure>
            </details>
            """);
  }

  @Test
  void colorsCellAsSlowOnlyIfItsWholeLatencyRangeIsAboveTheHeartbeatInterval() {
    double[] bounds = {0.064, 0.128, 0.256, Double.POSITIVE_INFINITY};
    HeatmapRecorder members = new HeatmapRecorder(null, Duration.ofMinutes(5));

    members.add(NOON, Tallies.rows(bounds, 8, 9, 9, 9), 128 * MILLI);
    assertThat(rendered(members.snapshot(NOON, "m1", ElectionTiming.DEFAULT)))
        .doesNotContain("<path class=\"late\"");

    members.add(NOON, Tallies.rows(bounds, 8, 8, 9, 9), 140 * MILLI);
    assertThat(rendered(members.snapshot(NOON, "m1", ElectionTiming.DEFAULT)))
        .containsOnlyOnce("<path class=\"late\"");
  }

  @Test
  void keepsRenderedHtmlSmall() {
    assertThat(rendered(Heatmaps.day())).hasSizeBetween(5_000, 25_000);
    assertThat(rendered(Heatmaps.hostile())).hasSizeLessThan(100_000);
  }

  @Test
  void listsFindingsByMemberAndCause() {
    assertThat(rendered(Heatmaps.day()))
        .contains(
            "<bdi>m1</bdi>: disk stalls</span> at 13:31, 14:31, 15:31, 16:31 and 10 more times")
        .contains("<bdi>m3</bdi>: member down</span> at 09:10</li>");
  }

  @Test
  void showsNoChartBeforeFirstFdatasync() {
    assertThat(normalized(rendered(Heatmaps.empty())))
        .isEqualTo(
            """
            <details id="heatmap" class="card">
            <summary>fsync, last hour</summary>
            <p>No fsync has been measured yet.</p>
            </details>
            """);
  }
}
