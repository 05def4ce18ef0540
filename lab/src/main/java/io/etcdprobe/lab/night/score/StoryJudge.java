package io.etcdprobe.lab.night.score;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.lab.campaign.Answer;
import io.etcdprobe.lab.night.Entry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Compares what each node's last page, {@code check} and {@code explain} tell of each trouble. */
final class StoryJudge {

  /** How many seconds a start or an end may differ from the client's. */
  private static final double TOLERANCE = 5;

  /** An incident as one source on one node lists it. */
  private record Story(String node, String source, Span span, String harm, String member) {

    /** A lost quorum has several members, and any of them may come first. */
    String gist() {
      return harm.equals(Harm.Kind.NO_QUORUM.key()) ? harm : harm + " " + member;
    }

    double shared(Span other) {
      return Math.min(span.to(), other.to()) - Math.max(span.from(), other.from());
    }
  }

  private StoryJudge() {}

  static List<Flaw> judge(SavedNight night, Truth truth) {
    List<List<Story>> sources = new ArrayList<>();
    for (String node : night.nodes()) {
      sources.add(
          IncidentJudge.shown(night, node).stream()
              .map(each -> onPage(night, node, each))
              .toList());
      sources.add(told(night, node, "check", json -> Answer.earlier(json).stream()));
      sources.add(told(night, node, "explain", json -> json.path("incidents").valueStream()));
    }
    List<Flaw> flaws = new ArrayList<>();
    for (Entry.Happened trouble : truth.troubles()) {
      List<Span> harm = truth.harm(trouble);
      if (trouble.kind().planned()) {
        flaws.addAll(planned(trouble, sources));
      } else if (!harm.isEmpty()) {
        flaws.addAll(compare(new Span(harm.getFirst().from(), harm.getLast().to()), sources));
      }
    }
    return flaws;
  }

  /** {@link IncidentJudge} counts those on the pages. */
  private static List<Flaw> planned(Entry.Happened work, List<List<Story>> sources) {
    return sources.stream()
        .flatMap(List::stream)
        .filter(each -> !each.source.equals("page"))
        .filter(each ->
            new Span(work.from() - TOLERANCE, work.to() + TOLERANCE).contains(each.span.from()))
        .map(each ->
            new Flaw(Flaw.Kind.PLANNED, each.node, work.from(), each.source + ": " + each.gist()))
        .toList();
  }

  private static List<Flaw> compare(Span harm, List<List<Story>> sources) {
    List<Story> stories =
        sources.stream()
            .flatMap(all ->
                all.stream()
                    .filter(each -> each.span.overlaps(harm))
                    .max(Comparator.comparingDouble(each -> each.shared(harm)))
                    .stream())
            .toList();
    List<Flaw> flaws = new ArrayList<>();
    Map<String, List<String>> byGist = new TreeMap<>();
    for (Story story : stories) {
      byGist
          .computeIfAbsent(story.gist(), _ -> new ArrayList<>())
          .add(story.source + " on " + story.node);
      double start = story.span.from() - harm.from();
      double end = story.span.to() - harm.to();
      if (story.source.equals("page") && Math.max(Math.abs(start), Math.abs(end)) > TOLERANCE) {
        flaws.add(
            new Flaw(
                Flaw.Kind.TIME_OFF,
                story.node,
                harm.from(),
                String.format(Locale.ROOT, "start %+.0fs, end %+.0fs", start, end)));
      }
    }
    if (byGist.size() > 1) {
      flaws.add(new Flaw(Flaw.Kind.STORIES_DIFFER, "all", harm.from(), byGist.toString()));
    }
    return flaws;
  }

  private static Story onPage(SavedNight night, String node, Incident incident) {
    Harm harm = incident.harm();
    return new Story(
        node,
        "page",
        IncidentJudge.blame(night, incident).span(),
        harm == null ? "none" : harm.kind().key(),
        incident.culprit().map(Culprit::member).orElse(Finding.CLUSTER));
  }

  /** Returns the warnings with a time in a command's last answer. */
  private static List<Story> told(
      SavedNight night,
      String node,
      String command,
      Function<JsonNode, Stream<JsonNode>> incidents) {
    return night.all(Entry.Asked.class).reversed().stream()
        .filter(each ->
            each.node().equals(node) && each.command().equals(command) && !each.json().isEmpty())
        .limit(1)
        .flatMap(each -> incidents.apply(each.json()))
        .filter(each -> List.of("warning", "critical").contains(each.path("status").asText()))
        .filter(each -> each.has("time"))
        .map(each -> story(night, node, command, each))
        .toList();
  }

  private static Story story(SavedNight night, String node, String command, JsonNode json) {
    return new Story(
        node,
        command,
        night.span(json.path("time")),
        json.at("/harm/kind").asText("none"),
        json.at("/culprit/member").asText(Finding.CLUSTER));
  }
}
