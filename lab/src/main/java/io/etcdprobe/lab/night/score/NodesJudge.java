package io.etcdprobe.lab.night.score;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.lab.campaign.Answer;
import io.etcdprobe.lab.night.Entry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Compares the nodes' sidecars with each other, in each second and afterward. */
final class NodesJudge {

  /** The seconds that a cause may take from its own node to the others. */
  private static final int SPREAD = 10;

  private static final Duration TOLERANCE = Duration.ofSeconds(5);

  /** These say what was seen, and not why. */
  private static final Set<Cause> SYMPTOMS =
      Set.of(Cause.UNRESPONSIVE, Cause.REQUESTS_FAIL, Cause.SLOW_REQUESTS, Cause.NOT_SERVING);

  private final SavedNight night;
  private final Map<String, NavigableMap<Double, Entry.Sample>> samples = new TreeMap<>();
  private final List<Flaw> flaws = new ArrayList<>();
  private int compared;

  NodesJudge(SavedNight night) {
    this.night = night;
    for (Entry.Sample sample : night.all(Entry.Sample.class)) {
      samples.computeIfAbsent(sample.node(), _ -> new TreeMap<>()).put(sample.at(), sample);
    }
    compareSeconds();
    compareLists();
  }

  List<Flaw> flaws() {
    return flaws;
  }

  /** Returns the number of seconds in which a node had known its own cause for long enough. */
  int compared() {
    return compared;
  }

  private void compareSeconds() {
    Map<String, Integer> knownSince = new HashMap<>();
    for (int second = 0; second < night.ended().at(); second++) {
      int now = second;
      Map<String, String> leads = new TreeMap<>();
      for (String node : samples.keySet()) {
        Optional<List<Answer.Claim>> claims = claims(node, now);
        claims.ifPresent(all -> leads.put(node, all.isEmpty() ? "nothing" : text(all.getFirst())));
        boolean knows =
            claims.orElse(List.of()).stream()
                .anyMatch(each -> each.member().equals(node) && !SYMPTOMS.contains(each.cause()));
        knownSince.compute(
            node, (_, since) -> !knows ? null : since == null ? (Integer) now : since);
      }
      if (knownSince.values().stream().anyMatch(since -> now - since >= SPREAD)) {
        compared++;
        if (Set.copyOf(leads.values()).size() > 1) {
          differ(now, leads.toString());
        }
      }
    }
  }

  private static String text(Answer.Claim claim) {
    return claim.member() + " " + claim.cause().key();
  }

  /** Returns what a node said at a time. It is empty if its sidecar did not respond. */
  private Optional<List<Answer.Claim>> claims(String node, double at) {
    return Optional.ofNullable(samples.getOrDefault(node, new TreeMap<>()).floorEntry(at))
        .map(Map.Entry::getValue)
        .filter(sample -> at - sample.at() < 2 && !sample.json().isEmpty())
        .map(sample -> Answer.claims(sample.json()));
  }

  private void differ(int second, String leads) {
    Flaw last = flaws.isEmpty() ? null : flaws.getLast();
    if (last != null && last.text().equals(leads) && last.at() + last.amount() == second) {
      flaws.set(
          flaws.size() - 1, new Flaw(last.kind(), "all", last.at(), last.amount() + 1, leads));
    } else {
      flaws.add(new Flaw(Flaw.Kind.OTHER_CAUSE, "all", second, leads));
    }
  }

  private void compareLists() {
    Map<String, List<Incident>> lists = new TreeMap<>();
    samples.keySet().forEach(node -> lists.put(node, IncidentJudge.shown(night, node)));
    lists.forEach((node, own) -> {
      for (Incident incident : own) {
        if (lists.values().stream()
            .anyMatch(other -> other.stream().noneMatch(each -> isSame(each, incident)))) {
          Blame blame = IncidentJudge.blame(night, incident);
          String text = "%s for %ds".formatted(blame.text(), Math.round(blame.span().length()));
          flaws.add(new Flaw(Flaw.Kind.OTHER_LIST, node, blame.span().from(), text));
        }
      }
    });
  }

  private static boolean isSame(Incident one, Incident other) {
    return one.member().equals(other.member())
        && one.cause() == other.cause()
        && isNear(one.time().from(), other.time().from())
        && isNear(one.time().to(), other.time().to());
  }

  private static boolean isNear(Instant one, Instant other) {
    return Duration.between(one, other).abs().compareTo(TOLERANCE) <= 0;
  }
}
