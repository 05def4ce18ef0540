package io.etcdprobe.lab;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.lab.fault.Target;
import io.etcdprobe.lab.scenario.ExpectedFinding;
import io.etcdprobe.lab.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * An earlier scenario run whose logs were saved, together with its expected findings. The expected
 * findings cover only the time of the injected faults. They do not include earlier problems caused
 * by a busy test machine.
 *
 * @param scenario the scenario that was run
 * @param facts the run's entry in the {@code --json} results
 */
record SavedRun(Scenario scenario, JsonNode facts) {

  /** The time that the effects of a fault may last after the fault has ended. */
  private static final int AFTER_SECONDS = 10;

  /** Matches log lines at level warn or higher, and captures the timestamp and the message. */
  private static final Pattern WARNING =
      Pattern.compile(
          "\"level\":\"(?:warn|error|panic|fatal)\",\"ts\":\"([^\"]+)\".*?\"msg\":\"([^\"]*)");

  /**
   * The messages that etcd logs for every request that takes more than 100ms, even in healthy runs.
   */
  private static final Set<String> OF_EACH_SLOW_REQUEST =
      Set.of("apply request took too long", "request stats");

  /**
   * The reasons why a member can exit. {@code explain} tells them apart by reading the log, but
   * {@code watch} reports all of them as "member down".
   */
  private static final Set<String> EXIT_CAUSES =
      Set.of(
          Cause.STOPPED.key(),
          Cause.MEMBER_REMOVED.key(),
          Cause.OUT_OF_MEMORY.key(),
          Cause.CRASHED.key());

  /** Returns whether the scenario has a fault that must be detected. */
  boolean wanted() {
    return !scenario.healthy() && scenario.truth().stream().anyMatch(truth -> !truth.may());
  }

  /**
   * Returns the members that were assigned to the scenario's roles, such as leader and follower.
   */
  JsonNode roles() {
    return facts.path("roles");
  }

  private Stream<JsonNode> faults() {
    return StreamSupport.stream(facts.path("faults").spliterator(), false);
  }

  private Instant began() {
    return faults()
        .map(fault -> Instant.parse(fault.path("began").asText()))
        .min(Instant::compareTo)
        .orElse(Instant.MIN);
  }

  private Instant ended() {
    return faults()
        .map(fault -> Instant.parse(fault.path("ended").asText()).plusSeconds(AFTER_SECONDS))
        .max(Instant::compareTo)
        .orElse(Instant.MAX);
  }

  /**
   * Returns whether the incident overlaps in time with the injected faults.
   *
   * @param incident an incident that {@code explain} reported
   */
  boolean covers(JsonNode incident) {
    return !Instant.parse(incident.at("/time/to").asText()).isBefore(began())
        && !Instant.parse(incident.at("/time/from").asText()).isAfter(ended());
  }

  /**
   * Returns whether the faults left any evidence in these logs. A warning counts as evidence. A
   * leader change also counts, because every member logs it.
   */
  boolean leftTrace(List<String> logs) throws IOException {
    return leaderChanged() || anyWarning(logs);
  }

  private boolean leaderChanged() {
    double from =
        faults().mapToDouble(fault -> fault.path("fromSecond").asDouble()).min().orElse(0);
    double to = faults().mapToDouble(fault -> fault.path("toSecond").asDouble()).max().orElse(0);
    return StreamSupport.stream(facts.path("leaderChanges").spliterator(), false)
        .mapToDouble(change -> change.path("second").asDouble())
        .anyMatch(second -> second >= from && second <= to + AFTER_SECONDS);
  }

  private boolean anyWarning(List<String> logs) throws IOException {
    for (String log : logs) {
      try (Stream<String> lines = Files.lines(Path.of(log))) {
        if (lines.anyMatch(this::warns)) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean warns(String line) {
    Matcher warning = WARNING.matcher(line);
    if (!warning.find() || OF_EACH_SLOW_REQUEST.contains(warning.group(2))) {
      return false;
    }
    try {
      Instant at = Instant.parse(warning.group(1));
      return !at.isBefore(began()) && !at.isAfter(ended());
    } catch (DateTimeParseException other) {
      return false;
    }
  }

  /** Returns whether this member has a fault that must be detected. */
  boolean faulty(String member) {
    return scenario.truth().stream().anyMatch(truth -> !truth.may() && isMember(truth, member));
  }

  private boolean isMember(ExpectedFinding truth, String member) {
    String target = truth.member().name().toLowerCase(Locale.ROOT);
    return roles().path(target).asText(target).equals(member);
  }

  /**
   * Rates how well a result of {@code explain} matches the injected faults. The result is a member
   * and a cause.
   */
  Fit fit(String member, String cause) {
    String seen = EXIT_CAUSES.contains(cause) ? Cause.MEMBER_DOWN.key() : cause;
    Fit fit = Fit.WRONG;
    for (ExpectedFinding truth : scenario.truth()) {
      if (truth.member() == Target.ALL || isMember(truth, member)) {
        boolean right = truth.causes().stream().map(Cause::key).anyMatch(seen::equals);
        fit = right ? Fit.RIGHT : fit == Fit.RIGHT ? fit : Fit.MEMBER;
      }
    }
    return fit;
  }

  /**
   * A rating of how well the output of {@code explain} matches the injected fault. The constants
   * are ordered from best to worst.
   */
  enum Fit {
    /**
     * The {@code explain} command was right. Either it reported the right member and cause, or it
     * blamed no member and that was correct.
     */
    RIGHT("right"),
    /** The {@code explain} command blamed the right member, but gave the wrong cause. */
    MEMBER("member"),
    /**
     * The {@code explain} command blamed no member, but it suggested reading the faulty member's
     * log next.
     */
    NEXT("next"),
    /**
     * The {@code explain} command blamed no member, and the logs contain no evidence of the fault.
     */
    NO_TRACE("no trace"),
    /**
     * The {@code explain} command blamed no member, although the logs contain evidence of the
     * fault.
     */
    OPEN("open"),
    /** The {@code explain} command blamed the wrong member. */
    WRONG("wrong");

    private final String word;

    Fit(String word) {
      this.word = word;
    }

    /** Returns the label of this rating in the score table. */
    String word() {
      return word;
    }
  }
}
