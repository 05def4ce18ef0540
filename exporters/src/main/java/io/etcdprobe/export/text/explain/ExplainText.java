package io.etcdprobe.export.text.explain;

import static io.etcdprobe.export.text.explain.ScreenLayout.row;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.ShortDelays;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.CountedWarning;
import io.etcdprobe.core.incident.evidence.ProcessTotals;
import io.etcdprobe.core.kernel.KernelLog;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.Quantity;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.explain.ScreenLayout.Priority;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints the result of {@code explain}. Without {@code -v}, shows the leading incident on one
 * screen.
 */
public final class ExplainText {

  static final String ELECTIONS_UNKNOWN =
      "elections are unknown because the logs have no info-level lines";

  private static final int CAUSES = 3;
  private static final int TOTALS = 3;
  private static final int WARNINGS = 2;
  private static final int PLANNED = 3;

  private final Explanation explanation;
  private final ScreenLayout layout;
  private final TimeText times;

  private ExplainText(Explanation explanation, Page page, TimeText times) {
    this.explanation = explanation;
    this.layout = new ScreenLayout(page);
    this.times = times;
  }

  /**
   * Writes an explanation.
   *
   * @param zone the time zone for times in the output
   * @throws java.io.UncheckedIOException if {@code out} fails
   */
  public static void render(Explanation explanation, Style style, ZoneId zone, Appendable out) {
    Page page = new Page(out, style);
    TimeText times = new TimeText(zone);
    new ExplainText(explanation, page, times).screen();
    if (style.verbose()) {
      new VerboseText(explanation, page, times).write();
    }
  }

  private void screen() {
    List<Incident> incidents = explanation.incidents().stream().sorted(Incident.ORDER).toList();
    if (incidents.isEmpty()) {
      withoutIncident();
    } else {
      IncidentText lead = new IncidentText(explanation, incidents.getFirst(), layout, times);
      verdict(lead.verdict(), 5);
      layout.blank();
      lead.addRows();
      kernel();
      explanation
          .connectionError()
          .ifPresent(text -> layout.required(Priority.INPUT, text, 3, 2, row("client")));
      Predicate<Incident> overlaps = each -> each.isSecondFaultIn(incidents.getFirst());
      overlaps(incidents.stream().skip(1).filter(overlaps).toList());
      List<Incident> others =
          new ArrayList<>(incidents.stream().skip(1).filter(overlaps.negate()).toList());
      Incident first = incidents.getFirst();
      name(
          "earlier",
          others,
          others.stream().filter(each -> first.follows(each) && each.worseThan(first)).findFirst());
      name(
          "latest",
          others,
          others.stream()
              .filter(each -> each.follows(first))
              .max(Comparator.comparingLong(each -> each.time().fromNanos())));
      others(others);
      planned(layout.verbose() ? PLANNED : 0);
      addWarnings(Priority.DETAIL);
      input();
      layout.blank();
      lead.addFooter();
    }
    if (!layout.verbose()) {
      layout.blank();
      layout.optional(Priority.SPACING, layout.limited("Add -v for details.", 1, Page::text));
    }
    layout.write();
  }

  private void kernel() {
    KernelLog log = explanation.kernel();
    if (log == null) {
      return;
    }
    String text =
        Stream.concat(
                log.shown().stream()
                    .map(each ->
                        times.day(TimeRange.of(each.time(), each.time()).toNanos())
                            + ": "
                            + each.quote()),
                Stream.ofNullable(log.problem()))
            .collect(Collectors.joining("; "));
    if (!text.isEmpty()) {
      layout.required(Priority.INPUT, text, 5, 2, row("kernel"));
    }
  }

  private void verdict(String text, int lines) {
    layout.required(
        Priority.VERDICT,
        text,
        lines,
        lines,
        (page, reason) -> page.verdict(explanation.verdict(), reason));
  }

  private void withoutIncident() {
    String reason = IncidentSummary.of(explanation);
    // A counted problem starts with a member's name, which keeps its case.
    verdict(
        explanation.counted().isPresent()
            ? reason
            : reason.substring(0, 1).toUpperCase(Locale.ROOT) + reason.substring(1),
        7);
    boolean blind = !explanation.electionsKnown() && !explanation.members().isEmpty();
    ShortDelays slow = explanation.slow();
    List<TimeRange> watched = explanation.history().watched();
    if (blind
        || !watched.isEmpty()
        || slow != null
        || !warnings().isEmpty()
        || !explanation.planned().isEmpty()
        || !explanation.restarts().isEmpty()
        || !explanation.totals().isEmpty()
        || !problems().isEmpty()) {
      layout.blank();
    }
    if (!watched.isEmpty()) {
      history(watched);
    }
    planned(layout.verbose() ? Integer.MAX_VALUE : PLANNED);
    explanation.totals().stream()
        .limit(layout.verbose() ? Long.MAX_VALUE : TOTALS)
        .forEach(this::totals);
    if (slow != null) {
      String text =
          "%s, taking up to %s"
              .formatted(
                  Quantity.count(slow.requests(), "request was slow", "requests were slow"),
                  LatencyText.of(slow.longestNanos()));
      layout.optional(Priority.FIRST_EVIDENCE, layout.limited(text, 2, row("note")));
    }
    addWarnings(Priority.FIRST_EVIDENCE);
    if (blind) {
      layout.required(Priority.INPUT, ELECTIONS_UNKNOWN, 1, 1, row("note"));
    }
    input();
    List<Step> next = explanation.counted().map(CounterText::next).orElseGet(explanation::unseen);
    if (!next.isEmpty()) {
      layout.blank();
      layout.next(next);
    }
  }

  private void history(List<TimeRange> watched) {
    TimeRange all = watched.getFirst().and(watched.getLast());
    Duration missed = Duration.ofNanos((long) (all.nanos() - explanation.history().nanos()));
    String gaps =
        ", except for %s (%s) in which the sidecar did not watch"
            .formatted(Quantity.count(watched.size() - 1, "gap", "gaps"), LatencyText.span(missed));
    layout.required(
        Priority.INPUT, times.zoned(all) + (watched.size() == 1 ? "" : gaps), 3, 3, row("history"));
  }

  /** Adds a row for each of the latest planned changes and harmless restarts. */
  private void planned(int most) {
    record Change(Instant time, String label, String member, String text) {}
    // A clean shutdown does not show why a member was stopped, or why it stayed away.
    List<Change> all =
        Stream.concat(
                explanation.planned().stream()
                    .map(each ->
                        new Change(each.time().to(), "planned", each.member(), each.text())),
                explanation.restarts().stream()
                    .map(each ->
                        new Change(
                            each.from(),
                            each.kind().ofMembership() ? "planned" : "restart",
                            each.member(),
                            each.text())))
            .sorted(Comparator.comparing(Change::time))
            .toList();
    for (Change each : all.subList(Math.max(0, all.size() - most), all.size())) {
      String day = times.day(TimeRange.of(each.time, each.time).toNanos());
      String text = day + ": " + layout.name(each.member) + " " + each.text;
      layout.optional(Priority.CONTEXT, layout.limited(text, 2, row(each.label)));
    }
  }

  private void totals(ProcessTotals totals) {
    Instant start = totals.since();
    String since =
        start == null ? "etcd started" : times.day(start.getEpochSecond() * 1_000_000_000L);
    String text = "%s, since %s: %s".formatted(layout.name(totals.member()), since, totals.text());
    layout.optional(Priority.FIRST_EVIDENCE, layout.limited(text, 5, row("totals")));
  }

  /** Adds the row that names the faults of other members during the leading incident. */
  private void overlaps(List<Incident> incidents) {
    String text =
        incidents.stream()
            .map(each -> IncidentSummary.culprit(each, each.culprit().orElseThrow()))
            .distinct()
            .collect(Collectors.joining("; "));
    if (!text.isEmpty()) {
      layout.required(Priority.INPUT, text, 3, 1, row("meanwhile"));
    }
  }

  /** Gives an incident a row of its own, and removes it from those that are only counted. */
  private void name(String label, List<Incident> others, Optional<Incident> incident) {
    incident.ifPresent(each -> {
      others.remove(each);
      String text =
          times.day(each.time().fromNanos())
              + ": "
              + new IncidentText(explanation, each, layout, times).verdict();
      layout.required(Priority.INPUT, text, 2, 1, row(label));
    });
  }

  /** Adds the row that counts the other incidents by cause, with the most frequent cause first. */
  private void others(List<Incident> others) {
    if (others.isEmpty()) {
      return;
    }
    Map<String, Integer> counts = new TreeMap<>();
    others.forEach(each ->
        counts.merge(
            each.culprit()
                .map(each::why)
                .orElse(each.crashOrRestart() ? "crash or restart" : "cause unknown"),
            1,
            Integer::sum));
    List<Map.Entry<String, Integer>> frequent =
        counts.entrySet().stream()
            .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
            .toList();
    List<Consumer<Page>> forms = new ArrayList<>();
    for (int shown = Math.min(CAUSES, frequent.size()); shown > 0; shown--) {
      int rest = frequent.stream().skip(shown).mapToInt(Map.Entry::getValue).sum();
      String text =
          Quantity.count(others.size(), "more incident", "more incidents")
              + ": "
              + frequent.stream()
                  .limit(shown)
                  .map(each -> each.getKey() + " (" + each.getValue() + ")")
                  .collect(Collectors.joining(", "))
              + (rest == 0 ? "" : ", other (" + rest + ")");
      forms.add(page -> row("others").accept(page, text));
    }
    forms.add(
        layout.limited(
            Quantity.count(others.size(), "more incident", "more incidents"), 1, row("others")));
    layout.add(Priority.INPUT, forms);
  }

  /**
   * Returns the problems with the input that make the result incomplete. Routine notes, such as an
   * assumed time zone, are not included.
   */
  private List<String> problems() {
    List<String> problems = new ArrayList<>();
    explanation.sources().stream()
        .filter(source -> source.problem() != null)
        .forEach(source -> problems.add(layout.name(source.name()) + " " + source.problem()));
    if (explanation.dropped() > 0) {
      problems.add(dropped(explanation));
    }
    return problems;
  }

  private void input() {
    List<String> problems = problems();
    if (problems.isEmpty()) {
      return;
    }
    if (layout.verbose()) {
      problems.forEach(each -> layout.required(Priority.INPUT, each, 4, 2, row("input")));
      return;
    }
    int more = problems.size() - 1;
    String rest =
        more == 0 ? "" : " (and " + Quantity.count(more, "more problem", "more problems") + ")";
    layout.whole(
        Priority.INPUT,
        problems.getFirst() + rest,
        "not all of it could be read. Add -v to see why",
        row("input"));
  }

  static String dropped(Explanation explanation) {
    return Quantity.count(explanation.dropped(), "line was", "lines were")
        + " skipped because the input names too many members for one cluster";
  }

  private void addWarnings(Priority priority) {
    warnings().stream()
        .limit(layout.verbose() ? Long.MAX_VALUE : WARNINGS)
        .forEach(text ->
            layout.optional(
                priority, layout.limited(text, layout.verbose() ? 12 : 5, row("logged"))));
  }

  /**
   * Describes the warnings outside incidents. Beside an incident, the known ones are only details.
   */
  private List<String> warnings() {
    boolean all = layout.verbose() || explanation.incidents().isEmpty();
    return explanation.sources().stream()
        .flatMap(source -> source.warnings().stream().map(each -> Map.entry(each, source.name())))
        .filter(each -> all || each.getKey().meaning() == null)
        // Someone who pastes only harmless lines wants to know what they mean.
        .filter(each ->
            !each.getKey().harmless() || explanation.working() == Explanation.Working.NOT_SHOWN)
        .sorted(Map.Entry.comparingByKey(CountedWarning.MOST_RELEVANT_FIRST))
        .map(each -> warning(each.getKey(), layout.name(each.getValue())))
        .toList();
  }

  private String warning(CountedWarning warning, String log) {
    return "%s: %s (%s:%d). %s%s"
        .formatted(
            warning.count() == 1 ? "once" : warning.count() + " times",
            warning.first().text(),
            log,
            warning.first().line(),
            (warning.harmless() ? "Harmless. " : "")
                + Objects.requireNonNullElse(
                    warning.meaning(), "etcd-probe does not know this message."),
            layout.verbose() && warning.sample() != null
                ? " The first line, with text that the caller chose: \""
                    + warning.sample().replace('"', '\'')
                    + "\""
                : "");
  }
}
