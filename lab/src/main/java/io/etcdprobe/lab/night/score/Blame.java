package io.etcdprobe.lab.night.score;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.lab.campaign.Answer;
import io.etcdprobe.lab.campaign.Answer.Claim;
import io.etcdprobe.lab.campaign.Oracle;
import io.etcdprobe.lab.night.Entry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A statement that a member, or the cluster, had a problem in a period. */
record Blame(String member, String cause, Span span) {

  Blame(JsonNode json, Span span) {
    this(json.path("member").asText(Finding.CLUSTER), json.path("cause").asText(), span);
  }

  /** Returns the warnings in the JSON of a sidecar, of {@code check} or of {@code explain}. */
  private static List<Blame> in(JsonNode json, Span asked, SavedNight night) {
    List<Blame> blames = new ArrayList<>();
    Answer.claims(json).stream()
        .filter(Claim::present)
        .forEach(claim -> blames.add(new Blame(claim.member(), claim.cause().key(), asked)));
    for (JsonNode each : Answer.earlier(json)) {
      // Counters have no dates.
      blames.add(
          new Blame(
              each, each.has("time") ? night.span(each.path("time")) : new Span(0, asked.to())));
    }
    for (JsonNode incident : json.path("incidents")) {
      if (incident.hasNonNull("culprit")) {
        blames.add(new Blame(incident.path("culprit"), night.span(incident.path("time"))));
      }
    }
    return blames;
  }

  /** Finds the members that a node blamed wrongly. Each counts once per source and trouble. */
  static List<Flaw> wrongMembers(SavedNight night, Truth truth, String node) {
    Map<String, List<Blame>> bySource = new TreeMap<>();
    bySource.put(
        "the sidecar",
        night.samples(node).stream()
            .flatMap(each -> in(each.json(), Span.at(each.at()), night).stream())
            .toList());
    for (Entry.Asked asked : night.all(Entry.Asked.class)) {
      if (asked.node().equals(node)) {
        bySource
            .computeIfAbsent(asked.command(), _ -> new ArrayList<>())
            .addAll(in(asked.json(), new Span(asked.from(), asked.to()), night));
      }
    }
    List<Flaw> flaws = new ArrayList<>();
    Set<List<Object>> seen = new HashSet<>();
    bySource.forEach((source, blames) -> {
      for (Blame blame : blames) {
        double at = blame.span.from();
        if (blame.wrong(truth) && seen.add(List.of(source, blame.member, truth.latest(at)))) {
          flaws.add(new Flaw(Flaw.Kind.WRONG_MEMBER, node, at, source + " names " + blame.text()));
        }
      }
    });
    return flaws;
  }

  private boolean wrong(Truth truth) {
    return !member.equals(Finding.CLUSTER)
        && Cause.of(cause).filter(Oracle::consequence).isEmpty()
        && !truth.faulty(member, span);
  }

  /** Returns whether this can be about a trouble. */
  boolean fits(Entry.Happened trouble) {
    return span.overlaps(Truth.reportable(trouble))
        && (member.equals(Finding.CLUSTER) || trouble.members().contains(member));
  }

  String text() {
    return member + " " + cause;
  }
}
