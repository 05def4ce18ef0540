package io.etcdprobe.lab.night.score;

import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.lab.campaign.Answer;
import io.etcdprobe.lab.night.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Finds the periods of harm in which a sidecar did not warn. Each sample stands for a second. */
final class StatusJudge {

  private StatusJudge() {}

  static List<Flaw> judge(SavedNight night, Truth truth) {
    List<Flaw> flaws = new ArrayList<>();
    for (String node : night.nodes()) {
      List<Entry.Sample> samples = night.samples(node);
      for (Entry.Happened trouble : truth.troubles()) {
        truth.harm(trouble).forEach(harm -> flaws.addAll(judge(samples, trouble, harm)));
      }
    }
    return flaws;
  }

  private static List<Flaw> judge(List<Entry.Sample> samples, Entry.Happened trouble, Span harm) {
    List<Flaw> flaws = new ArrayList<>();
    Flaw.Kind ok = Flaw.Kind.OK_BEFORE_DETECTION;
    boolean open = false;
    for (int i = 1; i < samples.size(); i++) {
      Entry.Sample sample = samples.get(i);
      if (warns(sample)) {
        open = false;
        if (detects(sample, trouble)) {
          ok =
              sample.at() < harm.from() ? Flaw.Kind.OK_AT_RECURRENCE : Flaw.Kind.OK_AFTER_DETECTION;
        }
      } else if (harm.contains(sample.at())) {
        Flaw.Kind kind = Answer.status(sample.json()).equals("ok") ? ok : Flaw.Kind.BLIND;
        // A slow response also stands for the time that it took.
        int seconds =
            (int)
                Math.max(
                    1, Math.round(sample.at() - Math.max(harm.from(), samples.get(i - 1).at())));
        Flaw period =
            open && flaws.getLast().kind() == kind
                ? flaws.removeLast()
                : new Flaw(kind, sample.node(), sample.at(), 0, notes(sample));
        flaws.add(
            new Flaw(kind, period.node(), period.at(), period.amount() + seconds, period.text()));
        open = true;
      }
    }
    return flaws;
  }

  private static boolean warns(Entry.Sample sample) {
    return List.of("warning", "critical").contains(Answer.status(sample.json()));
  }

  /** Returns whether a sample warns about a member of a trouble, or about the cluster. */
  static boolean detects(Entry.Sample sample, Entry.Happened trouble) {
    return Truth.reportable(trouble).contains(sample.at())
        && Answer.claims(sample.json()).stream()
            .anyMatch(claim ->
                claim.member().equals(Finding.CLUSTER)
                    || trouble.members().contains(claim.member()));
  }

  private static String notes(Entry.Sample sample) {
    return sample.json().isEmpty()
        ? "no response"
        : sample
            .json()
            .path("findings")
            .valueStream()
            .map(each -> each.path("member").asText() + " " + each.path("cause").asText())
            .collect(Collectors.joining(", ", "notes [", "]"));
  }
}
