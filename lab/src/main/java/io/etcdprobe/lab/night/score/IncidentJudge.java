package io.etcdprobe.lab.night.score;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.lab.night.Entry;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compares the incidents on a node's last status page with the troubles. */
final class IncidentJudge {

  private static final DateTimeFormatter ID = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssX");

  /** An incident with at least one warning. */
  private record Listed(String id, List<Blame> warnings) {

    /** Returns when the sidecar opened it. Its findings can date back to an earlier trouble. */
    Instant opened() {
      return OffsetDateTime.parse(id, ID).toInstant();
    }

    boolean fits(Entry.Happened trouble) {
      return warnings.stream().anyMatch(each -> each.fits(trouble));
    }

    String text() {
      return id + " " + warnings.getFirst().text();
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

  private static List<Listed> incidents(SavedNight night, String node) {
    return night.all(Entry.Page.class).reversed().stream()
        .filter(page -> page.node().equals(node) && !page.history().isEmpty())
        .limit(1)
        .flatMap(page -> page.history().required("incidents").valueStream())
        .map(incident -> new Listed(incident.path("id").asText(), warnings(night, incident)))
        .filter(incident -> !incident.warnings().isEmpty())
        .toList();
  }

  private static List<Blame> warnings(SavedNight night, JsonNode incident) {
    return incident
        .required("findings")
        .valueStream()
        .filter(each -> !each.requiredAt("/finding/severity").asText().equals("info"))
        .map(each -> new Blame(each.path("finding"), night.span(each)))
        .toList();
  }
}
