package io.etcdprobe.lab.night.score;

import io.etcdprobe.lab.campaign.Observation.Machine;
import io.etcdprobe.lab.night.Entry;
import io.etcdprobe.lab.report.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The score of a night. {@code lab/night.md} defines each number. */
public final class NightScore {

  private final SavedNight night;
  private final Truth truth;
  private final List<Notified> alerts;
  private final NodesJudge nodes;
  private final List<Flaw> flaws = new ArrayList<>();

  /** Scores a night. */
  public NightScore(SavedNight night) {
    this.night = night;
    truth = new Truth(night);
    alerts = Notified.in(night);
    flaws.addAll(StatusJudge.judge(night, truth));
    flaws.addAll(AnswerJudge.judge(night, truth));
    flaws.addAll(StoryJudge.judge(night, truth));
    nodes = new NodesJudge(night);
    flaws.addAll(nodes.flaws());
    for (String node : night.nodes()) {
      flaws.addAll(IncidentJudge.judge(night, truth, node));
      flaws.addAll(Blame.wrongMembers(night, truth, node));
    }
    for (Entry.Crash crash : night.all(Entry.Crash.class)) {
      flaws.add(new Flaw(Flaw.Kind.CRASH, crash.node(), crash.at(), "exit status " + crash.exit()));
    }
    flaws.sort(Comparator.comparing(Flaw::kind).thenComparingDouble(Flaw::at));
  }

  /** Returns the numbers, and then everything that was counted. */
  public String text() {
    return String.join(
        "\n",
        counts() + resources(),
        troubles(),
        AlertScore.compare(night, truth),
        notifications(),
        details(EnumSet.allOf(Flaw.Kind.class)));
  }

  int count(Flaw.Kind kind) {
    return flaws.stream().filter(flaw -> flaw.kind() == kind).mapToInt(Flaw::amount).sum();
  }

  private boolean disturbed(Flaw flaw) {
    return truth.disturbed().stream().anyMatch(span -> span.contains(flaw.at()));
  }

  private String counts() {
    Table table =
        new Table(
            "Night " + night.began().seed() + ", until " + night.clock(night.ended().at()),
            "sum of all nodes",
            "all",
            "on a disturbed machine");
    for (Flaw.Kind kind : Flaw.Kind.values()) {
      table.row(
          kind.label,
          count(kind),
          flaws.stream()
              .filter(flaw -> flaw.kind() == kind && disturbed(flaw))
              .mapToInt(Flaw::amount)
              .sum());
    }
    return table.text() + compared();
  }

  String compared() {
    return line("the nodes' members and causes were compared in %d seconds", nodes.compared());
  }

  private String resources() {
    StringBuilder text = new StringBuilder();
    for (String node : night.nodes()) {
      long kib = night.samples(node).stream().mapToLong(Entry.Sample::anonymousKib).max().orElse(0);
      text.append(line("peak RssAnon on %s: %.1f MB", node, kib * 1024 / 1e6));
    }
    text.append(
        line(
            "machine: disturbed for %ds; at worst %.0f%% steal, %.0f%% CPU pressure, %.2fs late",
            seconds(truth.disturbed()),
            100 * worst(Machine::steal),
            100 * worst(Machine::pressure),
            worst(Machine::late)));
    truth
        .strayHarm()
        .forEach(harm ->
            text.append(
                line(
                    "%s harm without a fault, for %.0fs",
                    night.clock(harm.from()), harm.length())));
    night
        .all(Entry.Compacted.class)
        .forEach(each ->
            text.append(line("%s compaction, %s", night.clock(each.at()), truth.phase(each.at()))));
    night
        .all(Entry.Note.class)
        .forEach(note -> text.append(line("%s %s", night.clock(note.at()), note.text())));
    return text.toString();
  }

  private double worst(ToDoubleFunction<Machine> value) {
    return night.all(Entry.Load.class).stream()
        .map(Entry.Load::machine)
        .mapToDouble(value)
        .max()
        .orElse(0);
  }

  private String troubles() {
    Table table =
        new Table(
            "Troubles, with the delays after the first harm (or after the start, if there was"
                + " none)",
            "start",
            "trouble",
            "seconds",
            "of harm",
            "first warning",
            "our notifications",
            "the mixin's");
    List<Entry.Sample> samples = night.all(Entry.Sample.class);
    for (Entry.Happened trouble : truth.troubles()) {
      table.row(
          night.clock(trouble.from()),
          Truth.name(trouble),
          Math.round(trouble.to() - trouble.from()),
          seconds(truth.harm(trouble)),
          delays(
              trouble,
              samples.stream()
                  .filter(each -> StatusJudge.detects(each, trouble))
                  .limit(1)
                  .map(Entry.Sample::at)),
          notified(trouble, true),
          notified(trouble, false));
    }
    return table.text();
  }

  String notified(Entry.Happened trouble, boolean ours) {
    return delays(
        trouble,
        alerts.stream()
            .filter(each ->
                Notified.ours(each.name()) == ours
                    && each.trouble(truth).equals(Optional.of(trouble)))
            .map(Notified::at)
            .distinct());
  }

  private String delays(Entry.Happened trouble, Stream<Double> times) {
    double start = truth.harm(trouble).stream().map(Span::from).findFirst().orElse(trouble.from());
    String text = times.map(at -> Math.round(at - start) + "s").collect(Collectors.joining(" "));
    return text.isEmpty() ? "none" : text;
  }

  private String notifications() {
    List<Entry.Notification> firing =
        night.all(Entry.Notification.class).stream()
            .filter(each -> each.json().path("status").asText().equals("firing"))
            .toList();
    long ours =
        firing.stream()
            .filter(each -> Notified.ours(each.json().at("/alerts/0/labels/alertname").asText()))
            .count();
    return "Notifications: %d of ours and %d of the mixin, with these new alerts\n"
            .formatted(ours, firing.size() - ours)
        + alerts.stream()
            .map(each ->
                line(
                    "%s %s, for %s: %s",
                    night.clock(each.at()),
                    each.name(),
                    each.trouble(truth).map(Truth::name).orElse("no trouble"),
                    each.summary()))
            .collect(Collectors.joining());
  }

  /** Lists what was counted, with its time, node, amount and trouble. */
  String details(Set<Flaw.Kind> kinds) {
    StringBuilder text = new StringBuilder();
    for (Flaw.Kind kind : kinds) {
      text.append(kind.label).append(": ").append(count(kind)).append('\n');
      flaws.stream()
          .filter(flaw -> flaw.kind() == kind)
          .forEach(flaw ->
              text.append(
                  line(
                      "%s %d on %s, %s%s: %s",
                      night.clock(flaw.at()),
                      flaw.amount(),
                      flaw.node(),
                      truth.phase(flaw.at()),
                      disturbed(flaw) ? ", disturbed" : "",
                      flaw.text())));
    }
    return text.toString();
  }

  private static long seconds(List<Span> spans) {
    return (long) Math.ceil(spans.stream().mapToDouble(Span::length).sum());
  }

  @SuppressWarnings("AnnotateFormatMethod") // The lab does not depend on that annotation.
  private static String line(String format, Object... values) {
    return "  " + String.format(Locale.ROOT, format, values) + "\n";
  }
}
