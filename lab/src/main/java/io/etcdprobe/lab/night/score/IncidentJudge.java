package io.etcdprobe.lab.night.score;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.lab.night.Entry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compares the incidents on a node's last status page with the troubles. */
final class IncidentJudge {

  /** An incident with at least one warning. */
  private record Listed(String id, List<Blame> warnings) {

    /** Returns for how long its warnings fit a trouble, or -1 if none does. */
    double fit(Entry.Happened trouble) {
      return warnings.stream()
          .filter(each -> each.fits(trouble))
          .mapToDouble(each -> each.span().shared(Truth.reportable(trouble)))
          .max()
          .orElse(-1);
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
      Optional<Entry.Happened> best =
          truth.troubles().stream()
              .filter(each -> incident.fit(each) >= 0)
              .max(Comparator.comparingDouble(incident::fit));
      if (best.isPresent()) {
        byTrouble.computeIfAbsent(best.get(), _ -> new ArrayList<>()).add(incident.text());
      } else {
        flaws.add(
            new Flaw(
                Flaw.Kind.INVENTED,
                node,
                incident.warnings().getFirst().span().from(),
                incident.text()));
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
