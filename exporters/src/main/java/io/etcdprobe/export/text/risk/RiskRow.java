package io.etcdprobe.export.text.risk;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.text.Plural;
import io.etcdprobe.core.risk.Comparison;
import io.etcdprobe.core.risk.Measurements;
import io.etcdprobe.core.risk.MemberRisk;
import io.etcdprobe.core.risk.MemberRisk.Concern;
import io.etcdprobe.core.risk.RiskPolicy;
import io.etcdprobe.core.risk.RiskReport;
import io.etcdprobe.core.risk.Stalls;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The cells and the remarks of one member in a ranking.
 *
 * @param report the ranking that has the member
 */
public record RiskRow(MemberRisk member, RiskReport report) {

  /** The headings of {@link #cells}. */
  public static final List<String> HEADINGS =
      List.of("fsync mean", "p99", "Stalls/h", "Longest", "Margin");

  private static final DateTimeFormatter MOMENT =
      DateTimeFormatter.ofPattern("MMM d HH:mm 'UTC'", Locale.US).withZone(ZoneOffset.UTC);
  private static final DateTimeFormatter MINUTE =
      DateTimeFormatter.ofPattern("HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Returns the rows of a ranking, in its order. */
  public static List<RiskRow> of(RiskReport report) {
    return report.members().stream().map(each -> new RiskRow(each, report)).toList();
  }

  /** Returns the numbers under the {@link #HEADINGS}. */
  public List<String> cells() {
    MemberRisk.Recurring stalls = member.stalls();
    Long p99 = member.fsyncP99Nanos();
    return List.of(
        latency(member.fsyncMeanNanos()),
        p99 == null ? "-" : "<" + LatencyText.of(p99),
        stalls != null ? number(stalls.perHour()) : member.latest() == null ? "-" : "0",
        stalls == null ? "-" : rough(stalls.longestNanos()),
        stalls == null
            ? "-"
            : stalls.margin() <= 0 ? "none" : Math.round(100 * stalls.margin()) + "%");
  }

  /**
   * Returns the bars of the chart, as parts of the election timeout from 0 to 1. A time without
   * data is negative.
   */
  public List<Double> bars() {
    double election = report.timing().timing().election().toNanos();
    return member.chartNanos().stream()
        .map(nanos -> nanos < 0 ? -1 : Math.min(1, nanos / election))
        .toList();
  }

  /** Returns what is wrong with a member at risk, such as "its disk stalls 14 times an hour". */
  public String concern() {
    MemberRisk.Recurring stalls = member.stalls();
    Double times = member.timesSlower();
    String disk = member.concern() == Concern.SLOWER_DISK ? "has become slower" : "is slow";
    if (stalls == null || ofSlowDisk()) {
      return "its disk %s, with a mean fsync of %s"
              .formatted(disk, latency(member.fsyncMeanNanos()))
          + (times == null || times < RiskPolicy.SLOWER
              ? ""
              : ", " + number(times) + " times that of its fastest peer");
    }
    Duration watched = Duration.ofSeconds(Math.round(stalls.count() * 3600 / stalls.perHour()));
    boolean hourly = stalls.perHour() >= 2 && watched.compareTo(RiskPolicy.ENOUGH) >= 0;
    String subject =
        switch (stalls.kind()) {
          case DISK -> hourly ? "its disk stalls" : "its disk stalled";
          case CPU -> hourly ? "it waits for a CPU" : "it waited for a CPU";
          case PAUSE -> hourly ? "it pauses" : "it paused";
          case LINK -> hourly ? "its links stall" : "its links stalled";
          case UNKNOWN -> hourly ? "it responds late" : "it responded late";
        };
    return "%s %s, for %s %s"
        .formatted(
            subject,
            hourly
                ? number(stalls.perHour()) + " times an hour"
                : stalls.count() + " times in " + LatencyText.span(watched),
            stalls.kind() == Stalls.Kind.UNKNOWN
                ? "roughly"
                : report.source() == Measurements.Source.HISTORY ? "up to" : "up to about",
            rough(stalls.longestNanos()));
  }

  boolean ofSlowDisk() {
    return member.concern() == Concern.SLOW_DISK || member.concern() == Concern.SLOWER_DISK;
  }

  /** Returns phrases on the trend, the schedule, the culprit and what has not come back. */
  public List<String> remarks() {
    List<String> all = new ArrayList<>();
    Instant latest = member.latest();
    if (latest == null || latest.plus(RiskPolicy.STALE).isBefore(report.time())) {
      all.add(latest == null ? "no data" : "no data since " + moment(latest));
    }
    Comparison trend = member.trend();
    if (trend != null) {
      all.add(
          "%s since about %s (%s)"
              .formatted(trend.outcome().key(), moment(trend.time()), numbers(trend)));
    }
    MemberRisk.Recurring stalls = member.stalls();
    MemberRisk.Schedule schedule = stalls == null ? null : stalls.schedule();
    if (schedule != null) {
      all.add(
          schedule.period().equals(Duration.ofDays(1))
              ? "stalls daily at about " + MINUTE.format(schedule.latest())
              : "stalls about every %s, last at %s"
                  .formatted(
                      LatencyText.span(rounded(schedule.period())), moment(schedule.latest())));
    }
    if (stalls != null && stalls.culprit() != null) {
      all.add("stalls during load from " + stalls.culprit());
    }
    if (stalls != null && stalls.reason() != null) {
      all.add("stalls because " + stalls.reason());
    }
    MemberRisk.Past past = member.past();
    if (past != null) {
      String when =
          report.source() == Measurements.Source.COUNTERS
              ? ""
              : (past.count() == 1 ? " at about " : " until about ") + moment(past.latest());
      all.add(
          past.count() == 1
              ? "one stall of " + rough(past.longestNanos()) + when
              : "%d stalls of up to %s%s"
                  .formatted(past.count(), rough(past.longestNanos()), when));
    }
    return all;
  }

  private static Duration rounded(Duration period) {
    return period.toMinutes() < 10
        ? period
        : Duration.ofMinutes(Math.round(period.toSeconds() / 60.0));
  }

  /** Returns the numbers on both sides of a comparison. */
  static String numbers(Comparison comparison) {
    Comparison.Period before = comparison.before();
    Comparison.Period after = comparison.after();
    String stalls = "%s before, %s after".formatted(stalls(before), stalls(after));
    String fsync =
        "mean fsync %s before, %s after"
            .formatted(latency(before.fsyncMeanNanos()), latency(after.fsyncMeanNanos()));
    return switch (comparison.subject()) {
      case STALLS -> stalls;
      case FSYNC -> fsync;
      case null -> stalls + "; " + fsync;
    };
  }

  private static String stalls(Comparison.Period period) {
    return (period.stalls() == 0 ? "no stall" : Plural.of(period.stalls(), "stall"))
        + " in "
        + LatencyText.span(period.watched());
  }

  static String moment(Instant time) {
    return MOMENT.format(time);
  }

  static String latency(@Nullable Long nanos) {
    return nanos == null ? "-" : rough(nanos);
  }

  /** Rounds to two digits, because most lengths are estimates from a histogram. */
  private static String rough(long nanos) {
    return LatencyText.of(twoDigits(nanos).doubleValue());
  }

  static String number(double value) {
    return twoDigits(value).stripTrailingZeros().toPlainString();
  }

  private static BigDecimal twoDigits(double value) {
    return BigDecimal.valueOf(value).round(new MathContext(2));
  }
}
