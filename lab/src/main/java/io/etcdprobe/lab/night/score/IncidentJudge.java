package io.etcdprobe.lab.night.score;

import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.Suspect;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.lab.night.Entry;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compares the incidents on a node's last status page with the troubles. */
final class IncidentJudge {

  /** An incident that the page counts. */
  private record Listed(Instant opened, Blame blame) {
    boolean fits(Entry.Happened trouble) {
      return blame.fits(trouble);
    }

    String text() {
      return LocalTime.ofInstant(opened, ZoneOffset.UTC).truncatedTo(ChronoUnit.SECONDS)
          + " "
          + blame.text();
    }
  }

  private IncidentJudge() {}

  static List<Flaw> judge(SavedNight night, Truth truth, String node) {
    List<Flaw> flaws = new ArrayList<>();
    Map<Entry.Happened, List<String>> byTrouble = new HashMap<>();
    for (Listed incident : incidents(night, node)) {
      double opened = night.seconds(incident.opened());
      Optional<Entry.Happened> best =
          truth.troubles().stream()
              .filter(each -> opened <= Truth.reportable(each).to() && incident.fits(each))
              .findFirst()
              .or(() -> truth.latest(opened).filter(incident::fits));
      if (best.isPresent()) {
        byTrouble.computeIfAbsent(best.get(), _ -> new ArrayList<>()).add(incident.text());
      } else {
        flaws.add(new Flaw(Flaw.Kind.INVENTED, node, opened, incident.text()));
      }
    }
    for (Entry.Happened trouble : truth.troubles()) {
      List<String> own = byTrouble.getOrDefault(trouble, List.of());
      String text = String.join(", ", own);
      if (trouble.kind().planned() && !own.isEmpty()) {
        flaws.add(new Flaw(Flaw.Kind.PLANNED, node, trouble.from(), own.size(), text));
      } else if (own.size() > 1) {
        flaws.add(new Flaw(Flaw.Kind.SPLIT, node, trouble.from(), own.size() - 1, text));
      } else if (own.isEmpty() && !truth.harm(trouble).isEmpty()) {
        flaws.add(new Flaw(Flaw.Kind.MISSED, node, trouble.from(), "no incident of its own"));
      }
    }
    return flaws;
  }

  /** Returns the incidents that the last page shows, which come from the history that it served. */
  static List<Incident> shown(SavedNight night, String node) {
    return night.all(Entry.Page.class).reversed().stream()
        .filter(page -> page.node().equals(node) && !page.history().isEmpty())
        .limit(1)
        .map(page -> Json.mapper().convertValue(page.history(), History.class))
        .flatMap(history -> Assessment.of(history).incidents().stream())
        .filter(incident -> !incident.onlyRestart())
        .toList();
  }

  private static List<Listed> incidents(SavedNight night, String node) {
    return shown(night, node).stream()
        .map(incident -> new Listed(incident.time().from(), blame(night, incident)))
        .toList();
  }

  static Blame blame(SavedNight night, Incident incident) {
    Suspect first = incident.suspects().isEmpty() ? null : incident.suspects().getFirst();
    return new Blame(
        first == null ? Finding.CLUSTER : first.member(),
        first == null ? "unknown" : first.cause().key(),
        new Span(night.seconds(incident.time().from()), night.seconds(incident.time().to())));
  }
}
