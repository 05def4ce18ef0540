package io.etcdprobe.examples.lab;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.examples.lab.fault.Target;
import io.etcdprobe.examples.lab.scenario.ExpectedFinding;
import io.etcdprobe.examples.lab.scenario.Scenario;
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
 * A scenario run whose logs were kept, with its ground truth. The ground truth covers only the time
 * of the faults, not problems that a busy machine caused earlier.
 *
 * @param scenario the scenario that was run
 * @param facts the run's entry in the {@code --json} results
 */
record KeptPlay(Scenario scenario, JsonNode facts) {

  /** The time after a fault by which its effects are over. */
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
   * The causes that a log can give for a member's exit. A live watch reports all of them as a
   * member that is down.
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

  /** Returns whether an incident overlaps the period that the ground truth covers. */
  boolean covers(JsonNode incident) {
    return !Instant.parse(incident.at("/time/to").asText()).isBefore(began())
        && !Instant.parse(incident.at("/time/from").asText()).isAfter(ended());
  }

  /**
   * Returns whether the faults left any evidence in these logs. Evidence is a warning, or a leader
   * change, which every member logs.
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

  /** Rates how well a reported member and cause match the ground truth. */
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

  /** The ratings of an explanation, from best to worst. */
  enum Fit {
    /** The member and cause are correct, or no culprit was reported and none was expected. */
    RIGHT("right"),
    /** The member is correct, but the cause is not. */
    MEMBER("member"),
    /**
     * No member was reported, but the faulty member's log was suggested as the next one to read.
     */
    NEXT("next"),
    /** No member was reported, and the logs contain no evidence of the fault. */
    NO_TRACE("no trace"),
    /** No member was reported, although the logs contain evidence of the fault. */
    OPEN("open"),
    /** The wrong member was reported. */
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
