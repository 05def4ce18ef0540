package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.rule.Suspicion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Turns suspected problems from the diagnosis rules into findings, which are the problems that
 * users see. It keeps a finding from opening and closing repeatedly.
 *
 * <p>A suspected problem becomes a finding once it has lasted as long as its rule requires. The
 * finding ends when its problem has not been seen for {@code lingerNanos}, so shorter gaps do not
 * end it. It keeps its highest severity for {@code lingerNanos}. Its start time changes only when a
 * note becomes a warning. An ended finding is remembered for a while.
 *
 * <p>The caller passes in the current time. This class is not thread-safe.
 */
public final class FindingTracker {

  private record Key(String member, Cause cause) {}

  private static final class State {
    final long firstNanos;
    Instant since;
    long seenNanos;
    boolean reported;
    Suspicion suspicion;
    Severity severity;
    long severeNanos;

    State(long now, Instant wall, Suspicion suspicion) {
      firstNanos = now;
      since = wall;
      seenNanos = now;
      severeNanos = now;
      this.suspicion = suspicion;
      severity = suspicion.severity();
    }
  }

  private final long lingerNanos;
  private final long memoryNanos;
  private final Map<Key, State> states = new LinkedHashMap<>();
  private final Map<Key, State> ended = new LinkedHashMap<>();

  /**
   * Creates a tracker without any findings.
   *
   * @param lingerNanos how long a finding stays open after its problem was last seen
   * @param memoryNanos how long a finding is remembered after its problem was last seen, at least
   *     {@code lingerNanos}
   */
  public FindingTracker(long lingerNanos, long memoryNanos) {
    this.lingerNanos = lingerNanos;
    this.memoryNanos = memoryNanos;
  }

  /**
   * Records the problems that the rules currently suspect, and returns the findings, most severe
   * first.
   *
   * @param now the current monotonic time in nanoseconds
   * @param wall the current wall-clock time
   */
  public List<Finding> update(List<Suspicion> suspicions, long now, Instant wall) {
    List<State> notes =
        states.values().stream().filter(state -> state.severity == Severity.INFO).toList();
    for (Suspicion suspicion : suspicions) {
      see(suspicion, now, wall);
    }
    // A note can be hours old, and says nothing about when the stall or the failure began.
    notes.stream()
        .filter(state -> state.severity != Severity.INFO)
        .forEach(state -> state.since = wall);
    for (Iterator<Map.Entry<Key, State>> each = states.entrySet().iterator(); each.hasNext(); ) {
      Map.Entry<Key, State> entry = each.next();
      if (now - entry.getValue().seenNanos > lingerNanos) {
        each.remove();
        ended.put(entry.getKey(), entry.getValue());
      }
    }
    ended.values().removeIf(state -> now - state.seenNanos > memoryNanos);
    List<Finding> findings = reported(states);
    findings.sort(Ranked.by(Finding::severity).reversed().thenComparing(Finding::since));
    return findings;
  }

  /**
   * Returns the suspected problem that currently provides the text and the evidence for an open
   * finding.
   */
  Suspicion suspicion(Finding finding) {
    return Objects.requireNonNull(states.get(new Key(finding.member(), finding.cause()))).suspicion;
  }

  /**
   * Returns when a rule last detected this finding's problem, as a monotonic time. The finding must
   * be open.
   */
  long suspectedNanos(Finding finding) {
    return Objects.requireNonNull(states.get(new Key(finding.member(), finding.cause()))).seenNanos;
  }

  /**
   * Drops everything that is stored under a member's name, because the member's problems are
   * tracked under another name from now on.
   */
  void forget(String member) {
    states.keySet().removeIf(key -> key.member.equals(member));
    ended.keySet().removeIf(key -> key.member.equals(member));
  }

  /** Returns the open findings, and the ended findings that are still remembered. */
  public List<Finding> recent() {
    List<Finding> recent = reported(ended);
    recent.addAll(reported(states));
    return recent;
  }

  /** Returns the problems of the open findings. */
  List<Suspicion> open() {
    return problems(states);
  }

  /** Returns the problems of the ended findings that are still remembered. */
  List<Suspicion> ended() {
    return problems(ended);
  }

  private static List<Suspicion> problems(Map<Key, State> states) {
    return states.values().stream()
        .filter(each -> each.reported)
        .map(each -> each.suspicion)
        .toList();
  }

  /**
   * Returns the causes of all open findings, and of the suspected problems that are not reported
   * yet.
   */
  public Set<Cause> causes() {
    return states.keySet().stream().map(Key::cause).collect(Collectors.toSet());
  }

  /**
   * Returns whether a new finding could appear by the given time. A suspected problem becomes a
   * finding only after it has lasted long enough. This method assumes that all suspected problems
   * continue.
   *
   * @param by a monotonic time in nanoseconds
   */
  public boolean suspects(long by) {
    return states.values().stream()
        .anyMatch(
            state -> !state.reported && by - state.firstNanos >= state.suspicion.afterNanos());
  }

  private static List<Finding> reported(Map<Key, State> states) {
    List<Finding> findings = new ArrayList<>();
    for (State state : states.values()) {
      if (state.reported) {
        Suspicion last = state.suspicion;
        findings.add(
            new Finding(
                last.member(),
                last.cause(),
                state.severity,
                state.since,
                last.text(),
                last.evidence(),
                last.advice()));
      }
    }
    return findings;
  }

  private void see(Suspicion suspicion, long now, Instant wall) {
    Key key = new Key(suspicion.member(), suspicion.cause());
    State state = states.computeIfAbsent(key, fresh -> new State(now, wall, suspicion));
    state.seenNanos = now;
    // Keep the highest severity that any rule has recently reported for this problem. A severity
    // expires after lingerNanos.
    if (suspicion.severity().atLeast(state.severity) || now - state.severeNanos > lingerNanos) {
      state.severity = suspicion.severity();
      state.severeNanos = now;
      state.suspicion = suspicion;
    }
    state.reported |= now - state.firstNanos >= suspicion.afterNanos();
  }
}
