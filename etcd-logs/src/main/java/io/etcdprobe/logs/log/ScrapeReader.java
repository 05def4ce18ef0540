package io.etcdprobe.logs.log;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.incident.event.EventStore;
import io.etcdprobe.core.incident.event.ScrapeEvents;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.ProcessTotals;
import io.etcdprobe.core.incident.evidence.SourceSummary;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.logs.metrics.SavedPage;
import io.etcdprobe.logs.metrics.ScrapedTarget;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts the scrapes of one member to events. */
final class ScrapeReader {

  private final EvidenceReader.Given given;
  private final EventStore eventStore;
  private final ElectionTiming timing;
  private final List<ProcessTotals> totals;
  private String id = "";
  private long first = Long.MAX_VALUE;
  private long last = Long.MIN_VALUE;
  private boolean worked;

  /**
   * Creates a reader.
   *
   * @param totals receives the cumulative counters of a member that was scraped only once
   */
  ScrapeReader(
      EvidenceReader.Given given,
      EventStore eventStore,
      ElectionTiming timing,
      List<ProcessTotals> totals) {
    this.given = given;
    this.eventStore = eventStore;
    this.timing = timing;
    this.totals = totals;
  }

  /**
   * Reads a member's scrapes and returns a summary, or null if no scrape is in the requested time
   * range.
   */
  @Nullable SourceSummary read(ScrapedTarget target, ScrapeEvents.Others others) {
    long step = Math.max(1, target.stepNanos());
    ScrapeEvents scrapes =
        new ScrapeEvents(eventStore, target.key(), target.label(), step, timing, others);
    target.readings((nanos, reading) -> {
      if (target.scrapes() == 1) {
        Instant time = nanos == SavedPage.NO_TIME ? null : Instant.EPOCH.plusNanos(nanos);
        totals.add(ProcessTotals.of(target.label(), reading, timing, time));
      }
      if (nanos != SavedPage.NO_TIME && nanos >= given.fromNanos() && nanos <= given.toNanos()) {
        scrapes.take(nanos, reading);
        worked |=
            reading.value(EtcdMetric.HAS_LEADER) == 1 || reading.value(EtcdMetric.IS_LEADER) == 1;
        id = reading.memberId().isEmpty() ? id : reading.memberId();
        first = Math.min(first, nanos);
        last = Math.max(last, nanos);
      }
    });
    return first > last
        ? null
        : new SourceSummary(
            target.key(),
            target.label(),
            id,
            "",
            new TimeRange(first, last),
            step,
            null,
            true,
            true,
            // A single scrape shows only one moment, so it does not prove that the cluster was
            // working.
            worked && first < last,
            List.of());
  }
}
