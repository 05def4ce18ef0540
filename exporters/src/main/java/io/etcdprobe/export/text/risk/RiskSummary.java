package io.etcdprobe.export.text.risk;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.forecast.TimingAdvice;
import io.etcdprobe.core.risk.Comparison;
import io.etcdprobe.core.risk.LoadOutlook;
import io.etcdprobe.core.risk.MemberRisk;
import io.etcdprobe.core.risk.MemberRisk.Concern;
import io.etcdprobe.core.risk.RiskPolicy;
import io.etcdprobe.core.risk.RiskReport;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sentences about a whole ranking. Each is empty if there is nothing to say. */
public record RiskSummary(RiskReport report) {

  /** Returns the answer, without a final period. A change that the user asked about comes first. */
  public String headline() {
    String change = changeHeadline();
    return (change.isEmpty() ? "" : change + ". ")
        + switch (report.status()) {
          case WARNING, CRITICAL -> atRisk(report.members().getFirst());
          case OK -> "No member is at risk" + slowest();
          case UNKNOWN -> unknown();
        };
  }

  /** Returns a sentence about a member at risk, without a final period. */
  public String atRisk(MemberRisk member) {
    RiskRow row = new RiskRow(member, report);
    MemberRisk.Recurring stalls = member.stalls();
    if (report.sharedStorage()) {
      return "The disks of all members %s, which suggests shared storage. On %s, %s"
          .formatted(
              row.ofSlowDisk() ? "are slow" : "stall",
              member.name(),
              row.concern().replaceFirst("^its", "the"));
    }
    boolean election =
        member.concern() == Concern.LONG_STALLS && stalls != null && stalls.electionsPerDay() > 0;
    boolean first = member.equals(report.members().getFirst());
    return member.name()
        + (!first
            ? " is at risk: "
            : election ? " is the most likely to cause an election: " : " is most at risk: ")
        + row.concern();
  }

  private String slowest() {
    MemberRisk first = report.members().getFirst();
    Double times = first.timesSlower();
    return times == null || times < RiskPolicy.SLOWER
        ? ""
        : ". The disk of %s usually takes %s times as long as the fastest, but is fast enough"
            .formatted(first.name(), RiskRow.number(times));
  }

  private String unknown() {
    Duration needs = report.needs();
    if (report.from() == null && needs == null) {
      return "No member's metrics could be read. To see why, run check";
    }
    if (needs != null) {
      return (changes().findAny().isPresent()
              ? "For a verdict, ask again in "
              : "There is too little data for a ranking. Ask again in ")
          + wait(needs);
    }
    List<String> lacking =
        report.members().stream()
            .filter(each -> each.status() == Status.UNKNOWN)
            .map(MemberRisk::name)
            .toList();
    return lacking.isEmpty()
        ? "The members below are not at risk, but the others have no data"
        : "There is no current data on " + WordList.of(lacking);
  }

  private static String wait(Duration time) {
    return LatencyText.span(Duration.ofMinutes(Math.ceilDiv(time.toSeconds(), 60)));
  }

  private Stream<Map.Entry<String, Comparison>> changes() {
    return report.members().stream()
        .flatMap(member ->
            Stream.ofNullable(member.change()).map(each -> Map.entry(member.name(), each)));
  }

  private String changeHeadline() {
    String changed =
        changes()
            .filter(each -> each.getValue().changed())
            .map(each -> each.getKey() + " is " + each.getValue().outcome().key())
            .collect(
                Collectors.collectingAndThen(
                    Collectors.toList(), all -> all.isEmpty() ? "" : WordList.of(all)));
    boolean early =
        changes().anyMatch(each -> each.getValue().outcome() == Comparison.Outcome.TOO_LITTLE_DATA);
    return changes()
        .findFirst()
        .map(each -> RiskRow.moment(each.getValue().time()))
        .map(time ->
            !changed.isEmpty()
                ? changed + " since " + time
                : early
                    ? "There is too little data to tell whether anything changed at " + time
                    : "Nothing has clearly changed since " + time)
        .orElse("");
  }

  /** Returns a sentence for each member on the change that the user asked about. */
  public List<String> change() {
    return changes()
        .map(each -> {
          Comparison change = each.getValue();
          Duration needs = change.needs();
          String verdict =
              switch (change.outcome()) {
                case BETTER, WORSE -> "is " + change.outcome().key();
                case SAME -> "has not clearly changed";
                case TOO_LITTLE_DATA ->
                    needs == null
                        ? "has too little data to compare"
                        : "needs about " + wait(needs) + " more";
              };
          return "%s %s: %s.".formatted(each.getKey(), verdict, RiskRow.numbers(change));
        })
        .toList();
  }

  /** Returns whether to change the timing, and what that costs. */
  public String timing() {
    TimingAdvice advice = report.advice();
    if (advice == null) {
      return report.status() == Status.WARNING ? "There is too little data for advice." : "";
    }
    Duration present = report.timing().timing().election();
    ElectionTiming advised = advice.timing();
    String timeout = LatencyText.of(present.toNanos());
    String assumed =
        report.timing().assumed()
            ? " This assumes the default of "
                + timeout
                + ". If yours differs, pass --election-timeout."
            : "";
    if (advised == null) {
      return "No timing that etcd accepts would cover these stalls.";
    }
    return (advice.changes()
            ? "An election timeout of %s would cover these stalls, and make a failover at least %s slower."
                .formatted(
                    LatencyText.of(advised.election().toNanos()),
                    LatencyText.of(advised.election().minus(present).toNanos()))
            : "Keep the election timeout, because " + advice.reason() + ".")
        + assumed;
  }

  /** Returns the load, its effect on the disks, and when the database is full. */
  public String load() {
    LoadOutlook load = report.load();
    if (load == null) {
      return "";
    }
    String unit = load.unit() == LoadOutlook.Unit.WRITES ? " writes/s" : " fsyncs/s";
    Duration left = load.untilQuota();
    return (load.peak() < 1.2 * load.usual()
            ? "About " + RiskRow.number(load.usual()) + unit + "."
            : "Usually %s%s, and up to %s."
                .formatted(RiskRow.number(load.usual()), unit, RiskRow.number(load.peak())))
        + (load.member() == null
            ? ""
            : " At the peak, an fsync on %s takes %s instead of %s."
                .formatted(
                    load.member(),
                    RiskRow.latency(load.peakFsyncNanos()),
                    RiskRow.latency(load.usualFsyncNanos())))
        + (left == null
            ? ""
            : " The database reaches its quota in about %s."
                .formatted(
                    left.toDays() < 2
                        ? LatencyText.span(left.truncatedTo(ChronoUnit.MINUTES))
                        : RiskRow.number((double) left.toDays()) + " days"));
  }

  /** Returns the source of the data, and the time that it covers. */
  public String data() {
    List<Duration> times =
        report.members().stream()
            .filter(each -> each.latest() != null)
            .map(MemberRisk::watched)
            .sorted()
            .toList();
    Instant from = report.from();
    if (from == null || times.isEmpty()) {
      return "";
    }
    String most = LatencyText.span(times.getLast());
    String span =
        times.getFirst().multipliedBy(10).compareTo(times.getLast().multipliedBy(9)) >= 0
            ? most
            : LatencyText.span(times.getFirst()) + " to " + most;
    return switch (report.source()) {
      case HISTORY -> span + " of the sidecar's history, from " + RiskRow.moment(from) + ".";
      case PROMETHEUS ->
          span
              + " from Prometheus, from "
              + RiskRow.moment(from)
              + ". Stalls are estimates, and most pauses of a follower are missing.";
      case COUNTERS ->
          "The members' counters cover "
              + span
              + ", since they started. They miss most of a follower's pauses, and a stall may be"
              + " long over. A sidecar's history shows both. If it is not in the default place,"
              + " pass --history.";
    };
  }

  /** Returns the heading of the chart, or "" if there is none. */
  public String chartHeading() {
    Instant from = report.from();
    Instant to =
        report.members().stream()
            .flatMap(each -> Stream.ofNullable(each.latest()))
            .max(Comparator.naturalOrder())
            .orElse(null);
    if (from == null
        || to == null
        || report.members().stream().allMatch(each -> each.chartNanos().isEmpty())) {
      return "";
    }
    long minutes = Math.max(1, Math.round(Duration.between(from, to).toSeconds() / 60.0));
    return "Over "
        + (minutes >= 2850
            ? Math.round(minutes / 1440.0) + "d"
            : minutes >= 115 ? Math.round(minutes / 60.0) + "h" : minutes + "m");
  }
}
