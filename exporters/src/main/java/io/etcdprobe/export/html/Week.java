package io.etcdprobe.export.html;

import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.text.Plural;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.finding.IncidentId;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.risk.HistorySlots;
import io.etcdprobe.core.risk.RiskPolicy;
import io.etcdprobe.core.risk.RiskReport;
import io.etcdprobe.core.timeline.Availability;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryInterval;
import io.etcdprobe.core.watch.sidecar.SidecarReport;
import io.etcdprobe.export.text.watch.HistoryText;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The view model of {@code watch/week.jte} and {@code watch/past.jte}, which show the sidecar's
 * history. The URL says which incident is open. So it stays open after a reload, and the page does
 * not need the details of the others.
 */
public final class Week {
  /** The query that lists all incidents. */
  public static final String ALL = "incidents=all";

  private static final int LISTED = 5;

  private final History history;
  private final String query;
  private final RiskReport ranking;
  private final Assessment assessment;

  /** All incidents and short stalls, newest first. */
  private final List<WeekEntry> cards;

  /**
   * Creates the view.
   *
   * @param traces the files of the traces that exist, by incident ID
   * @param query the query of the page's URL, without the question mark
   */
  public Week(History history, SidecarReport report, Map<String, Path> traces, String query) {
    this.history = history;
    this.query = query;
    assessment = Assessment.of(history);
    List<String> members = report.watch().memberNames();
    ranking =
        RiskPolicy.rank(
            HistorySlots.of(history, members, report.timing()),
            null,
            Tool.version(report.version()));
    Map<String, Integer> taken = new HashMap<>();
    cards =
        Stream.concat(assessment.all().stream(), assessment.notes().stream())
            .sorted(Comparator.comparing(each -> each.time().from()))
            .map(each -> new WeekEntry(id(each, taken), each, trace(each, traces), history.time()))
            .toList()
            .reversed();
  }

  /** Adds a number to the ID if its member had another problem in the same minute. */
  private static String id(Incident incident, Map<String, Integer> taken) {
    String id = IncidentId.of(incident.time().from(), incident.member());
    int number = taken.merge(id, 1, Integer::sum);
    return number == 1 ? id : id + "_" + number;
  }

  private static @Nullable Path trace(Incident incident, Map<String, Path> traces) {
    return Optional.ofNullable(incident.recorded()).stream()
        .flatMap(each -> each.records().stream())
        .flatMap(id -> Stream.ofNullable(traces.get(id)))
        .findFirst()
        .orElse(null);
  }

  /** Returns the end of the week. */
  public Instant now() {
    return history.time();
  }

  /** Returns the ranking of the members. */
  public RiskReport ranking() {
    return ranking;
  }

  /** Returns the leading incident of those that have ended, or null if there is none. */
  public @Nullable WeekEntry last() {
    return cards.stream()
        .filter(card -> card.counts() && !card.ongoing())
        .min(Comparator.comparing(WeekEntry::incident, Incident.ORDER))
        .orElse(null);
  }

  /** Returns the incident that the URL names, or null if there is none. */
  public @Nullable WeekEntry opened() {
    return cards.stream().filter(card -> card.query().equals(query)).findFirst().orElse(null);
  }

  /** Returns whether the URL names an incident that the history does not have. */
  public boolean missing() {
    return query.startsWith(WeekEntry.QUERY) && opened() == null;
  }

  /** Returns the ongoing and the latest incidents, or everything if the URL says so. */
  public List<WeekEntry> listed() {
    List<WeekEntry> latest = cards.stream().filter(card -> !card.minor()).limit(LISTED).toList();
    return query.equals(ALL)
        ? cards
        : cards.stream().filter(card -> card.ongoing() || latest.contains(card)).toList();
  }

  /** Returns the latest harmless restarts and changes of members, or all if the URL says so. */
  public List<Restart> restarts() {
    return assessment.planned().reversed().stream()
        .limit(query.equals(ALL) ? Long.MAX_VALUE : LISTED)
        .toList();
  }

  /** Describes one of the {@link #restarts}. */
  public String text(Restart restart) {
    return HistoryText.restart(restart, now());
  }

  /** Returns the number of incidents and short stalls. */
  public int size() {
    return cards.size();
  }

  /** Returns a phrase such as {@code 2 incidents and 1 short stall in 6d 23h of watching}. */
  public String summary() {
    long minor = assessment.notes().size();
    long major = cards.stream().filter(WeekEntry::counts).count();
    long risks = assessment.risks().size();
    long restarts = cards.size() - minor - major - risks + assessment.planned().size();
    List<String> parts = new ArrayList<>();
    parts.add(major == 0 ? "No incident" : Plural.of(major, "incident"));
    if (restarts > 0) {
      parts.add(Plural.of(restarts, "restart"));
    }
    if (risks > 0) {
      parts.add(Plural.of(risks, "risk"));
    }
    if (minor > 0) {
      parts.add(Plural.of(minor, "short stall"));
    }
    return WordList.of(parts)
        + " in "
        + LatencyText.span(history.watched(History.WEEK))
        + " of watching";
  }

  /** Returns a sentence about the week's writes. Time without test writes does not count. */
  public String availability() {
    Duration down = assessment.availability().unavailable();
    Duration slow = assessment.availability().degraded();
    Duration tested =
        history.intervals().stream()
            .map(HistoryInterval::tested)
            .reduce(Duration.ZERO, Duration::plus);
    if (tested.toSeconds() == 0) {
      return "Availability is unknown, because no test write was measured.";
    }
    Duration all =
        Collections.max(
            List.of(
                tested.minus(assessment.availability().unknown()),
                down.plus(slow),
                Duration.ofSeconds(1)));
    // Rounds up like its parts, which would otherwise be longer than the whole.
    String measured = "the " + LatencyText.span(all.plusMillis(999)) + " that were measured";
    String partly = LatencyText.span(slow.plusMillis(999));
    // A percentage counts only complete outages, so it would say 100% beside failed writes.
    if (down.isZero()) {
      String none =
          slow.isZero()
              ? "No cluster-wide outage in " + measured + "."
              : "Some requests were slow or failed for %s of %s.".formatted(partly, measured);
      boolean complete = history.gaps().isEmpty() && assessment.availability().unknown().isZero();
      return none + (complete && !slow.isZero() ? " No cluster-wide outage was seen." : "");
    }
    // Rounds down, so that an outage never shows as 100%.
    BigDecimal percent =
        BigDecimal.valueOf(all.minus(down).multipliedBy(100_000).dividedBy(all), 3);
    return "No write could succeed for %s of %s (%s%% available)."
            .formatted(
                LatencyText.span(down.plusMillis(999)),
                measured,
                percent.stripTrailingZeros().toPlainString())
        + (slow.isZero() ? "" : " Some requests were slow or failed for another " + partly + ".");
  }

  /** Returns a sentence on any time that is in doubt, and one for each member that was out. */
  public List<String> members() {
    Availability all = assessment.availability();
    List<String> lines = new ArrayList<>();
    List<History.Gap> gaps = history.gaps();
    if (!gaps.isEmpty()) {
      lines.add(
          "This sidecar has no data from %s to %s%s, so an outage then would not show here. See another node's page."
              .formatted(
                  HistoryText.time(gaps.getLast().from(), now()),
                  HistoryText.time(gaps.getLast().to(), now()),
                  gaps.size() == 1 ? "" : " and in " + Plural.of(gaps.size() - 1, "earlier gap")));
    }
    if (all.unknown().isPositive()) {
      lines.add(
          "For another %s, this sidecar reached no quorum, and could not see whether the others had one."
              .formatted(LatencyText.span(all.unknown().plusMillis(999))));
    }
    all.byMember()
        .forEach((member, time) ->
            lines.add(
                "%s was down or failed requests for %s."
                    .formatted(member, LatencyText.span(time.plusMillis(999)))));
    return lines;
  }

  /** Returns the rows of the timeline, oldest first. */
  public List<DayStrip> days() {
    return DayStrip.of(history, cards);
  }
}
