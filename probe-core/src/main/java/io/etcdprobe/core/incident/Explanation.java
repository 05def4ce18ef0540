package io.etcdprobe.core.incident;

import static com.fasterxml.jackson.annotation.JsonProperty.Access.READ_ONLY;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where.Role;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.ClientLogError;
import io.etcdprobe.core.incident.evidence.LoggedError;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import io.etcdprobe.core.incident.evidence.ProcessTotals;
import io.etcdprobe.core.incident.evidence.SourceFacts;
import io.etcdprobe.core.incident.evidence.UnreadMember;
import io.etcdprobe.core.kernel.KernelLog;
import io.etcdprobe.core.timeline.Restart;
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
 * The analysis of past incidents from logs and metrics.
 *
 * @param tool the program that produced this result
 * @param sources the logs and metrics that were read
 * @param members the data available for each member
 * @param others the members for which there is no data
 * @param timing the cluster's heartbeat interval and election timeout
 * @param timingKnown true if the logs or metrics state the timing, false if it is assumed
 * @param electionsKnown whether an election would be visible in the logs or metrics. Logs at level
 *     warn or above do not show elections
 * @param zoneAssumed whether any timestamps had no time zone
 * @param dropped the number of events that were dropped because there were too many different kinds
 *     of event
 * @param working whether the logs and metrics show a working cluster
 * @param planned planned changes, which are not incidents: member joins and removals, and requested
 *     leader transfers. Only the last 100 are listed, oldest first
 * @param restarts the restarts after a clean shutdown, which are not incidents either, oldest first
 * @param totals totals from metrics that were scraped only once. A single scrape does not show when
 *     anything happened
 * @param slow the slow requests in the logs; null if there were no slow requests, and also null if
 *     there are incidents
 * @param incidents the incidents, oldest first
 * @param history the time that a sidecar's history covers
 * @param traces the files that {@code watch --replay} can show, by the ID of the history's record
 * @param kernel what this node's kernel logged around the worst incident; null if its log was not
 *     read
 * @param logged what the logs show, for merging with other sources
 */
@JsonPropertyOrder({"verdict", "status", "blames"})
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
    List<Restart> restarts,
    List<ProcessTotals> totals,
    @Nullable ShortDelays slow,
    List<Incident> incidents,
    HistoryCoverage history,
    Map<String, String> traces,
    @Nullable KernelLog kernel,
    @JsonIgnore @Nullable Observations logged) {

  private static final int MAX_PLANNED = 100;

  /**
   * Whether the logs and metrics show a working cluster. The absence of errors does not prove that
   * the cluster worked.
   */
  public enum Working implements Keyed {
    /**
     * The logs and metrics cover the requested time range and show activity that is only possible
     * while the cluster has a leader.
     */
    SHOWN,
    /**
     * The logs and metrics cover the requested time range, but show neither problems nor normal
     * activity.
     */
    NOT_SHOWN,
    /** The logs and metrics start too late or end too early for the requested time range. */
    NOT_COVERED,
    /**
     * The logs and metrics show a working cluster, but an input was truncated or could not be used.
     */
    INCOMPLETE,
    /**
     * The logs and metrics show a working cluster, but also a failed health check or an
     * unrecognized error.
     */
    WITH_ERRORS,
    /**
     * The logs or metrics show that etcd started successfully, but they end less than one election
     * timeout later.
     */
    ONLY_STARTUP,
    /**
     * This node's member was down in the last hour, and no source shows the others in that time.
     */
    NOT_WHILE_DOWN
  }

  /** The overall result of an analysis, from best to worst. */
  public enum Conclusion implements Keyed {
    /** The logs and metrics show a working cluster and no incidents. */
    QUIET,
    /** There were incidents, but it is unknown which member caused them. */
    OPEN,
    /** There were incidents, and for at least one incident it is known which member caused it. */
    EXPLAINED,
    /**
     * The logs and metrics show no problems, but they do not prove that the cluster was healthy.
     */
    UNKNOWN
  }

  /** Copies the lists. */
  public Explanation {
    sources = List.copyOf(sources);
    members = List.copyOf(members);
    others = List.copyOf(others);
    planned =
        List.copyOf(planned.subList(Math.max(0, planned.size() - MAX_PLANNED), planned.size()));
    restarts = List.copyOf(restarts);
    totals = List.copyOf(totals);
    incidents = List.copyOf(incidents);
    traces = Map.copyOf(traces);
  }

  /** Returns a copy with what this node's kernel logged. */
  public Explanation with(KernelLog log) {
    return new Explanation(
        tool,
        sources,
        members,
        others,
        timing,
        timingKnown,
        electionsKnown,
        zoneAssumed,
        dropped,
        working,
        planned,
        restarts,
        totals,
        slow,
        incidents,
        history,
        traces,
        log,
        logged);
  }

  /** Returns the total time range that the logs and metrics cover. */
  public TimeRange time() {
    return Stream.concat(members.stream().map(MemberCoverage::time), history.watched().stream())
        .reduce(TimeRange::and)
        .orElse(new TimeRange(0, 0));
  }

  /**
   * A member that caused incidents.
   *
   * @param member the member's name
   * @param cause the cause of its leading incident
   * @param alternative a second cause that fits about as well; null if there is none
   * @param reason what etcd waited for; null unless a sidecar measured it
   * @param confidence the confidence in this cause
   * @param incidents the number of incidents that the member caused
   * @param elections the number of elections in these incidents
   * @param why the cause in the words of its incident
   */
  public record Blame(
      String member,
      Cause cause,
      @Nullable Cause alternative,
      @Nullable StallReason reason,
      Confidence confidence,
      int incidents,
      int elections,
      @JsonIgnore String why) {

    private static Blame of(String member, List<Incident> caused) {
      Incident leading = caused.getFirst();
      Culprit culprit = leading.culprit().orElseThrow();
      return new Blame(
          member,
          culprit.cause(),
          culprit.alternative(),
          culprit.reason(),
          culprit.confidence(),
          caused.size(),
          caused.stream().mapToInt(Incident::elections).sum(),
          leading.why(culprit));
    }
  }

  /** Returns the members that caused incidents, in the order of their leading incidents. */
  @JsonProperty(access = READ_ONLY)
  public List<Blame> blames() {
    Map<String, List<Incident>> caused =
        incidents.stream()
            .filter(incident -> incident.culprit().isPresent())
            .sorted(Incident.ORDER)
            .collect(
                Collectors.groupingBy(Incident::member, LinkedHashMap::new, Collectors.toList()));
    return caused.entrySet().stream()
        .map(each -> Blame.of(each.getKey(), each.getValue()))
        .toList();
  }

  /**
   * Returns the worst problem that the counters of single scrapes show, if it deserves a warning.
   * It is empty if there are incidents, because those have times.
   */
  public Optional<CountedProblem> counted() {
    // A scrape does not list the members, so assume the usual three.
    return CountedProblems.judge(totals, Math.max(3, totals.size()), LookbackPeriod.DEFAULT)
        .stream()
        .filter(problem -> problem.recent() && incidents.isEmpty())
        .findFirst();
  }

  /**
   * Returns the overall result. It is quiet if the cluster worked without incidents. It is
   * explained if the member that caused an incident is known, and open if no such member is known.
   * It is unknown if there is no sign of problems, but also no proof of health.
   */
  @JsonProperty(access = READ_ONLY)
  public Conclusion status() {
    if (incidents.isEmpty()) {
      boolean any = !members.isEmpty() || !history.watched().isEmpty();
      return any && working == Working.SHOWN ? Conclusion.QUIET : Conclusion.UNKNOWN;
    }
    return incidents.stream().anyMatch(incident -> incident.culprit().isPresent())
        ? Conclusion.EXPLAINED
        : Conclusion.OPEN;
  }

  /** Returns the status that the output begins with, and that sets the exit status. */
  @JsonProperty(access = READ_ONLY)
  public Status verdict() {
    return Verdict.of(this);
  }

  /**
   * Describes the first error in the log of an etcd client. The result is empty if any input had
   * data from etcd itself.
   *
   * @param words a function that takes the log's name and the error, and returns the text
   */
  private <T> Optional<T> client(BiFunction<String, ClientLogError, T> words) {
    return sources.stream().anyMatch(SourceFacts::useful)
        ? Optional.empty()
        : sources.stream()
            .flatMap(each ->
                Stream.ofNullable(each.client()).map(client -> words.apply(each.name(), client)))
            .findFirst();
  }

  /**
   * Returns advice on which logs or metrics the user should add. The result is usually empty if
   * there are incidents or if all members have metrics.
   */
  public List<Step> unseen() {
    List<Step> advice =
        client((_, client) -> client)
            .filter(client -> incidents.isEmpty() || client.ofConnection())
            .map(ClientLogError::advice)
            .orElse(List.of());
    if (!advice.isEmpty()) {
      return advice;
    }
    if (incidents.isEmpty() && working == Working.INCOMPLETE) {
      return List.of(Step.of("Pass the complete, original logs."));
    }
    if (incidents.isEmpty() && working == Working.WITH_ERRORS) {
      return List.of(Step.of("Read the log around that error, because its cause is unknown."));
    }
    if (incidents.isEmpty() && working == Working.NOT_WHILE_DOWN) {
      return List.of(
          Step.run("Compare this log with the other members' counters", "sudo etcd-probe check"));
    }
    if (incidents.isEmpty() && working == Working.ONLY_STARTUP) {
      return List.of(
          Step.of("Add the log from before this start, and the logs of any other members."));
    }
    if (!history.watched().isEmpty()) {
      return status() == Conclusion.UNKNOWN
          ? List.of(
              Step.of("For the rest of that time, pass etcd's logs or another node's history."))
          : List.of();
    }
    if (incidents.isEmpty() && members.isEmpty() && historyUnread()) {
      return List.of(Step.of("Read it with the version that wrote it, or copy it again."));
    }
    if (incidents.isEmpty() && members.isEmpty() && totals.isEmpty()) {
      return List.of(
          Step.readLog(
                  "Pass etcd's logs or metrics, and check --from and --to if you used them. Or let"
                      + " it find the log",
                  null)
              .on(Role.ANY_MEMBER));
    }
    boolean measured =
        others.isEmpty() && members.stream().allMatch(member -> member.metrics() != null);
    if (!incidents.isEmpty() || members.isEmpty() || measured) {
      return List.of();
    }
    if (working == Working.NOT_SHOWN && onlyKnownLines()) {
      return List.of(Step.check("To see whether the cluster works", Role.ANY_MEMBER));
    }
    String names = WordList.of(others.stream().map(UnreadMember::name).toList());
    return List.of(
        Step.of(
            (names.isEmpty() ? "" : "Add the logs of " + Step.name(names) + ". ")
                + "Logs do not show fsync delays under 1s. Add the metrics of all members."));
  }

  /** Returns whether the logs have only warnings, and the result gives the meaning of each. */
  private boolean onlyKnownLines() {
    return !electionsKnown
        && slow == null
        && sources.stream().noneMatch(each -> each.warnings().isEmpty())
        && sources.stream()
            .flatMap(each -> each.warnings().stream())
            .allMatch(each -> each.meaning() != null);
  }

  private boolean historyUnread() {
    List<SourceFacts> all =
        sources.stream().filter(each -> each.kind() == SourceFacts.Kind.HISTORY).toList();
    return !all.isEmpty()
        && all.stream().allMatch(each -> each.problem() != null && !each.useful());
  }

  /** Quotes why a client could not connect, which an incident's impact does not say. */
  public Optional<String> connectionError() {
    return client((log, client) ->
            client.ofConnection() ? "%s (%s:%d)".formatted(client.text(), log, client.line()) : "")
        .filter(text -> !text.isEmpty());
  }

  /** Explains why the status is {@link Conclusion#UNKNOWN}. */
  public String unknown() {
    if (working == Working.INCOMPLETE) {
      return "no incident in the part of the input that was used";
    }
    if (working == Working.WITH_ERRORS) {
      return "no known incident, but etcd logged errors" + firstError();
    }
    if (working == Working.NOT_WHILE_DOWN) {
      return "no incident in this log, but it does not show whether the others had a quorum while"
          + " its member was down";
    }
    if (working == Working.ONLY_STARTUP) {
      return "the logs show only a successful start, and end right after it";
    }
    if (!history.watched().isEmpty()) {
      return "no incident while the sidecar watched, but its history covers only a part of the time"
          + " range";
    }
    if (!totals.isEmpty()) {
      return "a single scrape shows totals, but not when anything happened";
    }
    long lines =
        sources.stream()
            .filter(source -> source.kind() == SourceFacts.Kind.LOG)
            .mapToLong(SourceFacts::understood)
            .sum();
    if (lines == 0 && sources.stream().anyMatch(each -> each.kind() == SourceFacts.Kind.HISTORY)) {
      return historyUnread()
          ? "the history has no record that can be read"
          : "the history does not cover the time range";
    }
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
        + firstError();
  }

  private String firstError() {
    return sources.stream()
        .filter(source -> source.error() != null)
        .map(source -> error(source.name(), Objects.requireNonNull(source.error())))
        .findFirst()
        .orElse("");
  }

  private static String error(String log, LoggedError error) {
    return "; the first error is %s (%s:%d)".formatted(error.text(), log, error.line());
  }
}
