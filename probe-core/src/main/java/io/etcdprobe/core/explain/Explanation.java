package io.etcdprobe.core.explain;

import static com.fasterxml.jackson.annotation.JsonProperty.Access.READ_ONLY;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.explain.Incident.Culprit;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.TimeRange;
import io.etcdprobe.core.explain.evidence.ClientLogError;
import io.etcdprobe.core.explain.evidence.LoggedError;
import io.etcdprobe.core.explain.evidence.MemberCoverage;
import io.etcdprobe.core.explain.evidence.ProcessTotals;
import io.etcdprobe.core.explain.evidence.SourceFacts;
import io.etcdprobe.core.explain.evidence.UnreadMember;
import io.etcdprobe.core.finding.Cause;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What logs and metrics show of the past.
 *
 * @param tool what wrote this
 * @param sources what was read
 * @param members what was read of each member
 * @param others members of which nothing was read
 * @param timing that the cluster runs with
 * @param timingKnown whether a source has the timing; if not, it is assumed
 * @param electionsKnown whether a source would show elections; logs from level warn on do not
 * @param zoneAssumed whether times without a zone were met
 * @param dropped how many events were left out since there were too many kinds
 * @param working whether the sources show a cluster that worked
 * @param planned joins and requested leader transfers, which are not incidents; the last 100, the
 *     earliest first
 * @param totals of metrics that were read only once: they show how much, and not when
 * @param incidents the earliest first
 */
@JsonPropertyOrder({"status", "blames"})
public record Explanation(
    Tool tool,
    List<SourceFacts> sources,
    List<MemberCoverage> members,
    List<UnreadMember> others,
    ElectionTiming timing,
    boolean timingKnown,
    boolean electionsKnown,
    boolean zoneAssumed,
    long dropped,
    Working working,
    List<Event> planned,
    List<ProcessTotals> totals,
    List<Incident> incidents) {

  private static final int MOST_PLANNED = 100;

  /** Whether the sources show a cluster that worked. No line of trouble is no such proof. */
  public enum Working implements Keyed {
    /** They cover the time and have what only a cluster with a leader writes. */
    SHOWN,
    /** They cover the time, and show neither trouble nor work. */
    NOT_SHOWN,
    /** They begin after the time that was asked for, or end before it. */
    NOT_COVERED,
    /** They show a working cluster, but a source was truncated or another cluster was left out. */
    INCOMPLETE
  }

  /** What an explanation comes to, from good to bad. */
  public enum Status implements Keyed {
    /** The sources show a cluster that worked, and no incident. */
    QUIET,
    /** There were incidents, and nobody is named for any of them. */
    OPEN,
    /** There were incidents, and for at least one a culprit is named. */
    EXPLAINED,
    /** No source shows trouble, and none shows that there was none. */
    UNKNOWN
  }

  /** Takes copies of the lists. */
  public Explanation {
    sources = List.copyOf(sources);
    members = List.copyOf(members);
    others = List.copyOf(others);
    planned =
        List.copyOf(planned.subList(Math.max(0, planned.size() - MOST_PLANNED), planned.size()));
    totals = List.copyOf(totals);
    incidents = List.copyOf(incidents);
  }

  /** From the first thing that any source shows to the last. */
  public TimeRange time() {
    return members.stream()
        .map(MemberCoverage::time)
        .reduce(TimeRange::and)
        .orElse(new TimeRange(0, 0));
  }

  /**
   * A member that is to blame for incidents.
   *
   * @param member its name
   * @param cause why, most often
   * @param alternative the cause that may as well be true; null if none is named
   * @param confidence the highest confidence of this cause in any of them
   * @param incidents how many
   * @param elections how many elections there were in them
   */
  public record Blame(
      String member,
      Cause cause,
      @Nullable Cause alternative,
      Confidence confidence,
      int incidents,
      int elections) {

    private static Blame of(String member, List<Incident> caused) {
      Map<Cause, Integer> weights = new EnumMap<>(Cause.class);
      List<Culprit> culprits = new ArrayList<>();
      for (Incident incident : caused) {
        Culprit culprit = incident.culprit().orElseThrow();
        culprits.add(culprit);
        weights.merge(culprit.cause(), 1 + incident.elections(), Integer::sum);
      }
      Cause cause = Collections.max(weights.entrySet(), Map.Entry.comparingByValue()).getKey();
      Culprit surest =
          culprits.stream()
              .filter(each -> each.cause() == cause)
              .max(Comparator.comparing(Culprit::confidence))
              .orElseThrow();
      return new Blame(
          member,
          cause,
          surest.alternative(),
          surest.confidence(),
          caused.size(),
          caused.stream().mapToInt(Incident::elections).sum());
    }

    /** The cause in words, with the one that may as well be true. */
    public String why() {
      return Culprit.why(cause, alternative);
    }
  }

  /** The members to blame, for the most elections and incidents first. */
  @JsonProperty(access = READ_ONLY)
  public List<Blame> blames() {
    Map<String, List<Incident>> caused =
        incidents.stream()
            .filter(incident -> incident.culprit().isPresent())
            .collect(
                Collectors.groupingBy(
                    incident -> incident.culprit().orElseThrow().member(),
                    LinkedHashMap::new,
                    Collectors.toList()));
    return caused.entrySet().stream()
        .map(each -> Blame.of(each.getKey(), each.getValue()))
        .sorted(
            Comparator.comparingInt(Blame::elections).thenComparingInt(Blame::incidents).reversed())
        .toList();
  }

  /**
   * What it comes to: quiet, open (incidents, and nobody can be named), explained, or unknown
   * (nothing shows trouble, and nothing shows that there was none).
   */
  @JsonProperty(access = READ_ONLY)
  public Status status() {
    if (incidents.isEmpty()) {
      return !members.isEmpty() && working == Working.SHOWN ? Status.QUIET : Status.UNKNOWN;
    }
    return incidents.stream().anyMatch(incident -> incident.culprit().isPresent())
        ? Status.EXPLAINED
        : Status.OPEN;
  }

  /**
   * What a client of etcd complained of, if nothing of etcd itself was read.
   *
   * @param words made of the name of the client's log and the complaint
   */
  private Optional<String> client(BiFunction<String, ClientLogError, String> words) {
    return sources.stream().anyMatch(SourceFacts::useful)
        ? Optional.empty()
        : sources.stream()
            .flatMap(each ->
                Stream.ofNullable(each.client()).map(client -> words.apply(each.name(), client)))
            .findFirst();
  }

  /**
   * What the sources do not show, and what would; empty if there are incidents, or metrics of all
   * members.
   */
  public Optional<String> unseen() {
    Optional<String> advice =
        client((log, client) -> incidents.isEmpty() ? client.advice() : connection(log, client))
            .filter(text -> !text.isEmpty());
    if (advice.isPresent()) {
      return advice;
    }
    if (incidents.isEmpty() && working == Working.INCOMPLETE) {
      return Optional.of("Pass complete logs of one cluster at a time.");
    }
    if (incidents.isEmpty() && members.isEmpty() && totals.isEmpty()) {
      return Optional.of(
          "Pass etcd's logs or metrics, and check --from and --to if you used them. The log is in"
              + " /var/log/pods, or in the journal: `journalctl -u etcd`");
    }
    boolean measured =
        others.isEmpty() && members.stream().allMatch(member -> member.metrics() != null);
    if (!incidents.isEmpty() || members.isEmpty() || measured) {
      return Optional.empty();
    }
    String names = WordList.of(others.stream().map(UnreadMember::name).toList());
    return Optional.of(
        (names.isEmpty() ? "" : "Add the logs of " + names + ". ")
            + "Logs do not show fsync delays under 1s. Add the metrics of all members.");
  }

  /** Returns a client's connection error with advice, because an incident's impact has neither. */
  private static String connection(String log, ClientLogError client) {
    return client.ofConnection()
        ? "In %s:%d, %s. %s".formatted(log, client.line(), client.text(), client.advice())
        : "";
  }

  /** Why there is no result, for {@link Status#UNKNOWN}. */
  public String unknown() {
    if (working == Working.INCOMPLETE) {
      return "no incident in the part of the input that was used";
    }
    if (!totals.isEmpty()) {
      return "a single scrape shows totals, but not when anything happened";
    }
    long lines =
        sources.stream()
            .filter(source -> source.kind() == SourceFacts.Kind.LOG)
            .mapToLong(SourceFacts::understood)
            .sum();
    if (lines == 0) {
      return client((log, client) ->
              "no etcd log lines; %s (%s:%d)".formatted(client.text(), log, client.line()))
          .orElse("found no etcd logs or metrics");
    }
    return "no incident in "
        + (lines == 1 ? "1 line" : lines + " lines")
        + " from etcd"
        + (working == Working.NOT_COVERED && !members.isEmpty()
            ? ", but they do not cover the time range"
            : ", and none shows a working cluster")
        + sources.stream()
            .filter(source -> source.error() != null)
            .map(source -> error(source.name(), Objects.requireNonNull(source.error())))
            .findFirst()
            .orElse("");
  }

  private static String error(String log, LoggedError error) {
    return "; the first error is %s (%s:%d)".formatted(error.text(), log, error.line());
  }
}
