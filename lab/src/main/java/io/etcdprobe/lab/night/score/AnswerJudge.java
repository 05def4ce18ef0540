package io.etcdprobe.lab.night.score;

import io.etcdprobe.lab.campaign.Answer;
import io.etcdprobe.lab.campaign.Answer.Claim;
import io.etcdprobe.lab.night.Entry;
import io.etcdprobe.lab.night.Trouble;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Compares the answers of {@code check}, {@code explain} and the page with the truth and each
 * other.
 */
final class AnswerJudge {

  private static final List<String> BY_SEVERITY = List.of("ok", "unknown", "warning", "critical");
  private static final Pattern HEADLINE =
      Pattern.compile("(?m)^(?:OK|WARNING|CRITICAL|UNKNOWN) .*(?:\n.+)*");
  private static final Pattern MEMBER = Pattern.compile("\\bm\\d\\b");

  /** The status of an answer, and the members that it leads with. */
  private record Gist(
      String round, String node, String source, double at, String status, List<String> members) {

    String text() {
      return source + " on " + node + " " + status + " " + members;
    }
  }

  private final SavedNight night;
  private final Truth truth;
  private final List<Flaw> flaws = new ArrayList<>();
  private final List<Gist> gists = new ArrayList<>();

  private AnswerJudge(SavedNight night, Truth truth) {
    this.night = night;
    this.truth = truth;
  }

  static List<Flaw> judge(SavedNight night, Truth truth) {
    AnswerJudge judge = new AnswerJudge(night, truth);
    night.all(Entry.Asked.class).forEach(judge::command);
    judge.compare(Flaw.Kind.COMMANDS_DISAGREE, Gist::node, Gist::members);
    judge.pages();
    judge.compare(Flaw.Kind.NODES_DISAGREE, Gist::source, gist -> gist.status() + gist.members());
    return judge.flaws;
  }

  private void command(Entry.Asked asked) {
    if (asked.json().isEmpty()) {
      add(Flaw.Kind.NO_ANSWER, asked, "exit status " + asked.exit());
      return;
    }
    String status = Answer.status(asked.json());
    Matcher found = HEADLINE.matcher(asked.text());
    String headline = found.find() ? found.group().replaceAll("\\s+", " ") : "";
    List<String> members =
        MEMBER.matcher(headline).results().map(MatchResult::group).distinct().sorted().toList();
    gists.add(
        new Gist(asked.round(), asked.node(), asked.command(), asked.from(), status, members));
    boolean harmedBefore =
        truth.troubles().stream()
            .flatMap(each -> truth.harm(each).stream())
            .anyMatch(harm -> harm.from() < asked.from());
    Optional<Entry.Happened> lasting =
        truth
            .latest(asked.from())
            .filter(each ->
                truth.harm(each).stream()
                    .anyMatch(harm -> harm.contains(asked.from()) && harm.contains(asked.to())));
    if ((status.equals("ok") && harmedBefore)
        || (lasting.isPresent() && headline.contains("It is fine now"))) {
      add(Flaw.Kind.FALSE_OK, asked, headline);
    } else if (lasting.isPresent()
        && Collections.disjoint(members, lasting.get().members())
        // A lost quorum needs no member in the headline.
        && !(lasting.get().kind() == Trouble.Kind.LOST_QUORUM && headline.contains("quorum"))) {
      add(Flaw.Kind.WRONG_LEAD, asked, headline);
    }
    if (asked.command().equals("check")) {
      compareWithSidecar(asked, status, headline);
    }
  }

  private void compareWithSidecar(Entry.Asked check, String status, String headline) {
    night.samples(check.node()).stream()
        .filter(each ->
            !each.json().isEmpty() && new Span(check.from() - 1, check.to()).contains(each.at()))
        .map(each -> Answer.status(each.json()))
        .min(Comparator.comparingInt(BY_SEVERITY::indexOf))
        .filter(mildest -> BY_SEVERITY.indexOf(mildest) > BY_SEVERITY.indexOf(status))
        .ifPresent(
            mildest -> add(Flaw.Kind.MILDER, check, headline + " (sidecar: " + mildest + ")"));
  }

  /** Takes each page's status from the samples, so that all nodes are compared at the same time. */
  private void pages() {
    Map<String, Double> rounds = new HashMap<>();
    night.all(Entry.Page.class).forEach(page -> rounds.merge(page.round(), page.at(), Math::max));
    for (Entry.Page page : night.all(Entry.Page.class)) {
      if (!page.served() || page.history().isEmpty()) {
        flaws.add(new Flaw(Flaw.Kind.NO_ANSWER, page.node(), page.at(), "page"));
      }
      double at = Objects.requireNonNull(rounds.get(page.round()));
      night.samples(page.node()).stream()
          .min(Comparator.comparingDouble(each -> Math.abs(each.at() - at)))
          .map(Entry.Sample::json)
          .ifPresent(json ->
              gists.add(
                  new Gist(
                      page.round(),
                      page.node(),
                      "page",
                      at,
                      Answer.status(json),
                      Answer.claims(json).stream()
                          .map(Claim::member)
                          .distinct()
                          .sorted()
                          .toList())));
    }
  }

  /** Counts the groups of a round whose answers differ. UNKNOWN contradicts nothing. */
  private void compare(
      Flaw.Kind kind, Function<Gist, String> group, Function<Gist, Object> content) {
    Map<String, List<Gist>> groups =
        gists.stream()
            .filter(gist -> !gist.status().equals("unknown"))
            .collect(Collectors.groupingBy(gist -> gist.round() + group.apply(gist)));
    for (List<Gist> same : groups.values()) {
      if (same.stream().map(content).distinct().count() > 1) {
        String node = kind == Flaw.Kind.NODES_DISAGREE ? "all" : same.getFirst().node();
        flaws.add(
            new Flaw(
                kind,
                node,
                same.getFirst().at(),
                same.stream().map(Gist::text).collect(Collectors.joining(", "))));
      }
    }
  }

  private void add(Flaw.Kind kind, Entry.Asked asked, String text) {
    flaws.add(new Flaw(kind, asked.node(), asked.from(), asked.command() + ": " + text));
  }
}
