package io.etcdprobe.export.text.check;

import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.CheckReport.Item;
import io.etcdprobe.core.check.CheckReport.Lead;
import io.etcdprobe.core.check.PastReport;
import io.etcdprobe.core.check.Topic;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.CountedProblem;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.MemberLog;
import io.etcdprobe.export.text.explain.CounterText;
import io.etcdprobe.export.text.watch.HistoryText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes what happened before a check.
 *
 * @param present the result, whose words are so far only about the present
 */
public record PastText(CheckReport present) {

  private static final int MAX_LISTED = 3;

  /**
   * Returns the result with steps that can be followed away from the sidecar's node.
   *
   * @param page the URL of the sidecar's status page
   * @param member the name of the sidecar's member
   */
  public CheckReport through(String page, String member) {
    if (present.lead() == Lead.PRESENT) {
      return present;
    }
    List<Step> next = new ArrayList<>();
    for (Step step : present.next()) {
      if (step.action() == Step.Action.SHOW_TIMELINE) {
        next.add(Step.of("See " + page + " for the evidence and the timeline."));
      } else if (!step.command().isEmpty() && step.node() == null) {
        next.add(step.on(member));
      } else {
        next.add(step);
      }
    }
    return present.withNext(next);
  }

  /**
   * Returns the result with the rows and the words for its earlier problems.
   *
   * @param log the local member's log; null if there is no local member
   * @param local the name of the member on this machine; empty if there is none
   */
  public CheckReport describe(@Nullable MemberLog log, String local) {
    return describe(log, local, local::equals);
  }

  /**
   * Works like {@link #describe(MemberLog, String)}, with the histories of other nodes.
   *
   * @param recorded whether the history of a member's own node was read
   */
  public CheckReport describe(@Nullable MemberLog log, String local, Predicate<String> recorded) {
    PastReport past = Objects.requireNonNull(present.earlier());
    List<Item> rows = new ArrayList<>();
    for (Incident each : past.ongoing()) {
      Status status = Collections.min(List.of(each.status(), past.present()), Ranked.order());
      rows.add(new Item(Topic.ONGOING, status, text(each).row(false)));
    }
    rows.addAll(past.present().atLeast(Status.WARNING) ? summary(past) : earlier(past));
    Optional.ofNullable(present.watch())
        .flatMap(WatchReport::flappedInterface)
        .filter(_ ->
            Stream.concat(past.ongoing().stream(), past.warnings().stream())
                .anyMatch(
                    each -> each.cause() == Cause.NETWORK_PARTITION && each.member().equals(local)))
        .ifPresent(device ->
            rows.add(
                new Item(
                    Topic.EARLIER,
                    Status.WARNING,
                    "%s has lost its carrier %s since boot"
                        .formatted(device.name(), CounterText.times(device.carrierLosses())))));
    Instant future = present.time().plusSeconds(60);
    if (Stream.concat(past.incidents().stream(), past.notes().stream())
        .anyMatch(each -> each.time().to().isAfter(future))) {
      rows.add(
          new Item(
              Topic.CLOCK,
              null,
              "the log's times are in the future, so check its clock and time zone"));
    }
    if (log != null && log.problem() != null) {
      rows.add(new Item(Topic.LOG, null, log.problem()));
    }
    CheckReport report = present.withRows(rows);
    if (report.lead() != Lead.EARLIER) {
      return report;
    }
    String unknown = past.present() == Status.OK ? "" : ". " + present.headline();
    String now =
        (past.over() && unknown.isEmpty() ? ". It is fine now" : ". It may not be over") + unknown;
    Incident first = past.first().orElse(null);
    if (first == null) {
      CountedProblem count = past.counts().getFirst();
      return report.withLead(title(count) + now, "", next(count));
    }
    IncidentRow main = text(first);
    String title =
        main.title() + (past.times() > 1 ? ". It happened " + past.times() + " times" : "");
    // Harm without a cause still leads, but a cause from the same minutes is where to look.
    Optional<IncidentRow> related = past.relatedCause().map(this::text);
    Optional<CountedProblem> count =
        counts(past, Status.WARNING)
            .filter(each -> first.cause() == null && each.cause() != null)
            .findFirst();
    if (related.isEmpty() && count.isPresent()) {
      return report.withLead(
          title + ". " + title(count.get()) + now, main.impact(), next(count.get()));
    }
    return report.withLead(
        title + related.map(each -> ". " + each.title()).orElse("") + now,
        main.impact(),
        related.orElse(main).next(local, recorded, member -> wasRead(member, log)));
  }

  private String title(CountedProblem count) {
    return count.status() == Status.UNKNOWN
        ? "%s crashed or was restarted %s ago"
            .formatted(
                count.member(), LatencyText.span(Objects.requireNonNull(count.totals().uptime())))
        : CounterText.of(count);
  }

  private static List<Step> next(CountedProblem count) {
    return count.status() == Status.UNKNOWN
        ? IncidentRow.crashOrRestart(count.member())
        : CounterText.next(count);
  }

  private static Stream<CountedProblem> counts(PastReport past, Status status) {
    return past.counts().stream().filter(each -> each.status() == status);
  }

  private boolean wasRead(String member, @Nullable MemberLog log) {
    WatchReport watch = present.watch();
    return log != null
        && (log.isOf(member)
            || (watch != null
                && watch.members().stream().filter(each -> log.isOf(each.name())).count()
                    == watch.cluster().size()));
  }

  /** Returns one row for the worst of the past, so that a present problem stands out. */
  private List<Item> summary(PastReport past) {
    List<String> titles =
        Stream.concat(
                past.warnings().stream().map(each -> text(each).title()),
                counts(past, Status.WARNING)
                    .sorted(Ranked.by((CountedProblem each) -> each.kind().harm()).reversed())
                    .map(this::title))
            .toList();
    String more = titles.size() > 1 ? " (and " + (titles.size() - 1) + " more)" : "";
    return titles.isEmpty()
        ? List.of()
        : List.of(new Item(Topic.EARLIER, Status.WARNING, titles.getFirst() + more));
  }

  /** Returns the rows for the past of a cluster that works now. */
  private List<Item> earlier(PastReport past) {
    return past.status() == Status.WARNING
        ? warnings(past)
        : List.of(new Item(Topic.EARLIER, past.status(), withoutWarning(past)));
  }

  /**
   * Returns a row for each of the first incidents and counts. The latest incident is among them.
   */
  private List<Item> warnings(PastReport past) {
    Incident first = past.first().orElse(null);
    // A possible crash or outage after the first incident may be why the user asks.
    List<Incident> incidents = new ArrayList<>(past.incidents());
    incidents.removeIf(each ->
        each.statusAfterward() != Status.WARNING && (first == null || !each.follows(first)));
    incidents.stream()
        .max(Comparator.comparingLong(each -> each.time().fromNanos()))
        .filter(latest -> incidents.indexOf(latest) >= MAX_LISTED)
        .ifPresent(
            latest -> Collections.swap(incidents, MAX_LISTED - 1, incidents.indexOf(latest)));
    List<Item> rows = new ArrayList<>();
    for (Incident each : incidents) {
      rows.add(new Item(Topic.EARLIER, each.statusAfterward(), text(each).row(rows.isEmpty())));
    }
    for (CountedProblem each : counts(past, Status.WARNING).toList()) {
      String text = rows.isEmpty() ? CounterText.evidence(each) : title(each);
      rows.add(new Item(Topic.EARLIER, Status.WARNING, text));
    }
    if (rows.size() > MAX_LISTED) {
      Item more =
          new Item(Topic.EARLIER, past.status(), "and " + (rows.size() - MAX_LISTED) + " more");
      return Stream.concat(rows.stream().limit(MAX_LISTED), Stream.of(more)).toList();
    }
    return rows;
  }

  private IncidentRow text(Incident incident) {
    return new IncidentRow(incident, present.time());
  }

  /** Returns the result with a row that says why the history, or a part of it, is missing. */
  public CheckReport withHistoryProblem(String problem) {
    return present.withRows(List.of(new Item(Topic.HISTORY, null, problem)));
  }

  private String withoutWarning(PastReport past) {
    String notes =
        Stream.of(
                past.incidents().stream().map(each -> text(each).title()),
                counts(past, Status.UNKNOWN).map(this::title),
                past.planned().reversed().stream()
                    .map(each -> HistoryText.restart(each, present.time())),
                past.notes().stream().map(each -> text(each).title()),
                counts(past, Status.OK).map(this::title))
            .flatMap(each -> each)
            .limit(MAX_LISTED)
            .collect(Collectors.joining("; "));
    if (past.coverage().isEmpty() && notes.isEmpty()) {
      return "not visible from here (no metrics and no log)";
    }
    if (past.first().filter(each -> text(each).quorumInDoubt()).isPresent()) {
      return "this node's log lacks the time in which its member was down: " + notes;
    }
    if (past.status() != Status.OK) {
      return past.first().isPresent() || counts(past, Status.UNKNOWN).findAny().isPresent()
          ? "only a member's log tells a crash from a planned restart: " + notes
          : "counters have no dates, so this may be older or not: " + notes;
    }
    boolean watched =
        past.coverage().stream().anyMatch(each -> each.source() == PastReport.Source.HISTORY);
    if (!notes.isEmpty()) {
      boolean undated =
          !watched && counts(past, Status.OK).anyMatch(each -> !each.kind().endsAtStart());
      return (undated
              ? "counters have no dates, but this is probably old: "
              : "nothing to act on. Note: ")
          + notes;
    }
    String sources = WordList.of(past.coverage().stream().map(PastText::seen).toList());
    return watched
        ? "no incident in " + sources
        : "nothing in " + sources + ", but only a sidecar would see a pause";
  }

  /** A sidecar saves quiet time every five minutes, so it may have run for longer. */
  private static String seen(PastReport.Coverage coverage) {
    return LatencyText.span(coverage.length())
        + switch (coverage.source()) {
          case HISTORY -> " of saved history";
          case LOG -> " of the log";
          case COUNTERS -> " of counters";
        };
  }
}
