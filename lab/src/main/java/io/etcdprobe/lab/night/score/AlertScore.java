package io.etcdprobe.lab.night.score;

import io.etcdprobe.lab.night.Entry;
import io.etcdprobe.lab.night.Trouble;
import io.etcdprobe.lab.report.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Scores the notifications of one set of rules. All times are seconds. */
record AlertScore(SavedNight night, Truth truth, List<Notified> alerts) {

  private static final double OUTAGE_SECONDS = 30;

  static AlertScore of(SavedNight night, Truth truth, boolean ours) {
    return new AlertScore(
        night,
        truth,
        Notified.in(night).stream().filter(each -> Notified.ours(each.name()) == ours).toList());
  }

  /** Returns our rules and the mixin side by side. */
  static String compare(SavedNight night, Truth truth) {
    AlertScore ours = of(night, truth, true);
    AlertScore mixin = of(night, truth, false);
    List<Entry.Happened> both =
        ours.reported().stream().filter(mixin.reported()::contains).toList();
    Table table = new Table("Alerts", "", "ours", "the mixin");
    BiConsumer<String, Function<AlertScore, Object>> row =
        (label, value) -> table.row(label, value.apply(ours), value.apply(mixin));
    row.accept("page after the start of each outage", AlertScore::outageDelays);
    row.accept(
        "harmful troubles reported, of " + ours.harmful().count(), each -> each.reported().size());
    row.accept(
        "delay on the troubles that both report", each -> both.stream().map(each::delay).toList());
    row.accept("worsening disk: lead before a write of 1s", AlertScore::diskLead);
    row.accept("pages for planned work or without harm", AlertScore::needlessPages);
    row.accept("pages after the harm had ended", AlertScore::latePages);
    row.accept("most notifications for one trouble", AlertScore::mostNotifications);
    return table.text();
  }

  private Stream<Notified> about(Entry.Happened trouble) {
    return alerts.stream().filter(each -> each.trouble(truth).equals(Optional.of(trouble)));
  }

  private Stream<Entry.Happened> harmful() {
    return truth.troubles().stream().filter(each -> !truth.harm(each).isEmpty());
  }

  private List<Entry.Happened> reported() {
    return harmful().filter(each -> about(each).findAny().isPresent()).toList();
  }

  private String delay(Entry.Happened trouble) {
    return first(about(trouble).map(each -> each.at() - truth.harm(trouble).getFirst().from()));
  }

  private Stream<Entry.Request> writes() {
    return night.all(Entry.Request.class).stream().filter(Entry.Request::write);
  }

  /** Returns the delay of the first page for each time in which no write succeeded for 30s. */
  List<String> outageDelays() {
    List<Span> working =
        Span.join(
            writes()
                .filter(each -> !each.failed())
                .map(each -> Span.at(each.sent() + each.took()))
                .toList(),
            OUTAGE_SECONDS);
    List<String> delays = new ArrayList<>();
    for (int i = 1; i < working.size(); i++) {
      double start = working.get(i - 1).to();
      delays.add(
          first(
              truth.latest(start + OUTAGE_SECONDS).stream()
                  .flatMap(this::about)
                  .filter(each -> each.page() && each.at() >= start)
                  .map(each -> each.at() - start)));
    }
    return delays;
  }

  /** Returns by how much the first notification preceded the first write that took 1s. */
  String diskLead() {
    return first(
        truth.troubles().stream()
            .filter(each -> each.kind() == Trouble.Kind.WORSENING_DISK)
            .flatMap(disk ->
                writes()
                    .filter(each -> each.sent() >= disk.from() && each.took() >= 1)
                    .map(Entry.Request::sent)
                    .min(Double::compare)
                    .stream()
                    .flatMap(slow -> about(disk).map(each -> slow - each.at()))));
  }

  long needlessPages() {
    return alerts.stream().filter(each -> each.page() && harm(each).isEmpty()).count();
  }

  long latePages() {
    return alerts.stream()
        .filter(each -> each.page() && !harm(each).isEmpty())
        .filter(each -> each.at() > harm(each).getLast().to())
        .count();
  }

  private List<Span> harm(Notified alert) {
    return alert.trouble(truth).map(truth::harm).orElse(List.of());
  }

  long mostNotifications() {
    return truth.troubles().stream()
        .mapToLong(each -> about(each).map(Notified::at).distinct().count())
        .max()
        .orElse(0);
  }

  private static String first(Stream<Double> seconds) {
    return seconds.findFirst().map(each -> Math.round(each) + "s").orElse("none");
  }
}
