package io.etcdprobe.export.text.check;

import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.CheckReport.Item;
import io.etcdprobe.core.check.CheckReport.Lead;
import io.etcdprobe.core.check.Episode;
import io.etcdprobe.core.check.PastReport;
import io.etcdprobe.core.check.Topic;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.explain.MemberLog;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.history.Risk;
import io.etcdprobe.export.text.explain.CounterText;
import io.etcdprobe.export.text.watch.HistoryText;
import java.time.Instant;
import java.util.ArrayList;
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
   * Returns the result with the rows and the words for its earlier problems and members at risk.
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
    boolean problemNow = past.present().atLeast(Status.WARNING);
    boolean warns = past.status() == Status.WARNING;
    List<Item> rows = new ArrayList<>();
    if (warns) {
      rows.addAll(warnings(past, present.lead() == Lead.EPISODE));
    } else if (!problemNow) {
      rows.add(new Item(Topic.EARLIER, past.status(), withoutWarning(past)));
    }
    for (Risk risk : past.risks()) {
      boolean leads = present.lead() == Lead.RISK && risk.equals(past.risks().getFirst());
      String facts = HistoryText.facts(risk, present.time());
      rows.add(
          new Item(
              Topic.RISK,
              Risk.STATUS,
              (leads ? risk.member() : HistoryText.title(risk)) + ": " + facts));
    }
    Optional.ofNullable(present.watch())
        .flatMap(WatchReport::flappedInterface)
        .filter(_ ->
            warns
                && past.episodes().stream()
                    .anyMatch(each ->
                        each.cause() == Cause.NETWORK_PARTITION && each.member().equals(local)))
        .ifPresent(device ->
            rows.add(
                new Item(
                    Topic.EARLIER,
                    Status.WARNING,
                    "%s has lost its carrier %s since boot"
                        .formatted(device.name(), CounterText.times(device.carrierLosses())))));
    Instant future = present.time().plusSeconds(60);
    if (past.episodes().stream().anyMatch(each -> each.endsAfter(future))) {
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
    if (report.lead() == Lead.PRESENT) {
      return report;
    }
    String unknown = past.present() == Status.OK ? "" : ". " + present.headline();
    if (report.lead() == Lead.RISK) {
      Risk risk = past.risks().getFirst();
      List<Step> next = HistoryText.next(risk, recorded.test(risk.member()));
      return report.withLead(
          HistoryText.title(risk) + unknown,
          HistoryText.impact(risk),
          Step.concat(next, List.of(EpisodeText.CONFIRM)));
    }
    EpisodeText main = text(past.episodes().getFirst());
    // Harm without a cause still leads, but a cause from the same minutes is where to look.
    Optional<EpisodeText> related = past.relatedCause().map(this::text);
    String now = past.over() && unknown.isEmpty() ? ". It is fine now" : ". It may not be over";
    return report.withLead(
        main.title()
            + (past.times() > 1 ? ". It happened " + past.times() + " times" : "")
            + related.map(each -> ". " + each.title()).orElse("")
            + now
            + unknown,
        main.impact(),
        related.orElse(main).next(local, recorded, member -> wasRead(member, log)));
  }

  private boolean wasRead(String member, @Nullable MemberLog log) {
    WatchReport watch = present.watch();
    return log != null
        && (log.isOf(member)
            || (watch != null
                && watch.members().stream().filter(each -> log.isOf(each.name())).count()
                    == watch.cluster().size()));
  }

  /** Returns one row for each of the most important episodes. */
  private List<Item> warnings(PastReport past, boolean leads) {
    // A possible crash or outage after the first episode may be why the user asks.
    List<Episode> all =
        past.episodes().stream()
            .filter(each ->
                each.status() == past.status()
                    || (each.status() == Status.UNKNOWN
                        && each.follows(past.episodes().getFirst())))
            .toList();
    List<Item> rows = new ArrayList<>();
    for (Episode each : all.subList(0, Math.min(all.size(), MAX_LISTED))) {
      Topic topic = each.goesOn() ? Topic.ONGOING : Topic.EARLIER;
      rows.add(new Item(topic, past.statusOf(each), text(each).row(leads && rows.isEmpty())));
    }
    if (all.size() > MAX_LISTED) {
      rows.add(
          new Item(Topic.EARLIER, past.status(), "and " + (all.size() - MAX_LISTED) + " more"));
    }
    return rows;
  }

  private EpisodeText text(Episode episode) {
    return new EpisodeText(episode, present.time());
  }

  /** Returns the result with a row that says why the history, or a part of it, is missing. */
  public CheckReport withHistoryProblem(String problem) {
    return present.withRows(List.of(new Item(Topic.HISTORY, null, problem)));
  }

  private Stream<String> titles(PastReport past, Predicate<Episode> selected) {
    return past.episodes().stream().filter(selected).map(each -> text(each).title());
  }

  private String withoutWarning(PastReport past) {
    if (past.coverage().isEmpty() && past.episodes().isEmpty()) {
      return "not visible from here (no metrics and no log)";
    }
    String notes =
        Stream.of(
                titles(past, each -> each.status() != Status.OK),
                past.planned().reversed().stream()
                    .map(each -> HistoryText.restart(each, present.time())),
                titles(past, each -> each.status() == Status.OK))
            .flatMap(each -> each)
            .limit(MAX_LISTED)
            .collect(Collectors.joining("; "));
    if (past.episodes().stream()
        .limit(1)
        .anyMatch(each -> each.status() == Status.UNKNOWN && text(each).quorumInDoubt())) {
      return "this node's log lacks the time in which its member was down: " + notes;
    }
    if (past.status() != Status.OK) {
      return past.episodes().stream().anyMatch(each -> each.status() == Status.UNKNOWN)
          ? "only a member's log tells a crash from a planned restart: " + notes
          : "counters have no dates, so this may be older or not: " + notes;
    }
    if (!notes.isEmpty()) {
      return "nothing to act on. Note: " + notes;
    }
    return "no trouble in " + WordList.of(past.coverage().stream().map(PastText::seen).toList());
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
