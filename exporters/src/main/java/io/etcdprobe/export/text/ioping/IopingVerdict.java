package io.etcdprobe.export.text.ioping;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.disk.ioping.Spike;
import io.etcdprobe.core.disk.ioping.SpikeVerdict;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.Style;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Prints the verdict about slow disk requests, and then one line for each slow request. */
public final class IopingVerdict {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS xxx", Locale.ROOT);

  private IopingVerdict() {}

  /** Prints the verdict. */
  public static void render(SpikeVerdict verdict, ZoneId zone, Style style, Appendable out) {
    Page page = new Page(out, style);
    page.verdict(verdict.status(), verdict.text());
    for (Spike spike : verdict.spikes()) {
      page.raw(
          style.plain(
              "  %s  request=%s %s took %s%s%s"
                  .formatted(
                      TIME.format(spike.at().atZone(zone)),
                      spike.index(),
                      spike.operation().key(),
                      LatencyText.of(spike.nanos()),
                      spike.warmup() ? " (warm-up)" : "",
                      cause(spike.origin()))));
    }
    long unnamed = verdict.over() - verdict.spikes().size();
    if (unnamed > 0) {
      page.raw("  and " + unnamed + " more");
    }
  }

  private static String cause(StallOrigin origin) {
    return switch (origin) {
      case DISK -> "";
      case HOST -> " (the whole host paused)";
      case PROBE -> " (etcd-probe itself paused; not counted)";
    };
  }
}
