package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.timeline.Restart;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How the process of a member that is down has ended, according to systemd on its node. A finding
 * carries it as one piece of {@link Evidence}, so other nodes get a number and no text.
 *
 * @param value the number that its kind describes
 * @param starts how many starts in a row did not get ready; 0 if that is unknown
 */
public record ProcessExit(Kind kind, long value, long starts) {

  private static final String SOURCE = "systemctl show";
  private static final String STARTS = "exit_failed_starts";

  /** Creates an exit that is not known to repeat. */
  public ProcessExit(Kind kind, long value) {
    this(kind, value, 0);
  }

  /** The ways in which a process ends. */
  public enum Kind {
    /** Another process has taken its place, and nothing says why. The value is 1. */
    REPLACED("exit_replaced"),
    /** It shut down on SIGTERM or SIGINT. The value is the signal. */
    STOPPED("exit_on_request_signal"),
    /** systemd has restarted it, and has forgotten why. The value counts such restarts. */
    RESTARTED("exit_automatic_restarts"),
    /** Its unit failed. The value is the exit status, or 0 if the process gave none. */
    FAILED("exit_failure_status"),
    /** systemd ended it at a time limit. The value is 1. */
    TIMED_OUT("exit_timeouts"),
    /** A signal other than SIGKILL ended it. The value is the signal. */
    CRASHED("exit_crash_signal"),
    /** It got SIGKILL. The value is its memory limit in bytes, or 0 if it has none. */
    KILLED("exit_killed_limit_bytes"),
    /** The OOM killer ended it, which systemd knows only with cgroup v2. The value is as above. */
    OUT_OF_MEMORY("exit_oom_limit_bytes");

    private final String key;

    Kind(String key) {
      this.key = key;
    }
  }

  /** Returns the exit that a finding states, if its member is down. */
  public static Optional<ProcessExit> of(Finding finding) {
    return finding.cause() != Cause.MEMBER_DOWN
        ? Optional.empty()
        : finding.evidence().stream()
            .flatMap(ProcessExit::read)
            .findFirst()
            .map(exit -> exit.after(starts(finding)));
  }

  private static long starts(Finding finding) {
    return finding.evidence().stream()
        .filter(each -> each.key().equals(STARTS))
        .mapToLong(each -> (long) each.value())
        .reduce(0, Math::max);
  }

  /** Returns a copy with another number of failed starts. */
  public ProcessExit after(long failedStarts) {
    return new ProcessExit(kind, value, failedStarts);
  }

  /** Returns whether the member keeps starting without getting ready. */
  public boolean loops() {
    return starts >= Restart.LOOP;
  }

  private static Stream<ProcessExit> read(Evidence evidence) {
    return Stream.of(Kind.values())
        .filter(kind -> kind.key.equals(evidence.key()))
        .map(kind -> new ProcessExit(kind, Math.max(0, (long) evidence.value())));
  }

  /** Returns a copy of a finding that states no exit. */
  public static Finding removeFrom(Finding finding) {
    return finding.withEvidence(
        finding.evidence().stream()
            .filter(each -> read(each).findAny().isEmpty() && !each.key().equals(STARTS))
            .toList());
  }

  /** Returns a copy of a finding that states this exit. */
  public Finding addTo(Finding finding) {
    String source = kind == Kind.REPLACED ? "/proc/net/tcp" : SOURCE;
    Evidence how = new Evidence(kind.key, value, source);
    return removeFrom(finding)
        .withMore("", loops() ? List.of(how, new Evidence(STARTS, starts, source)) : List.of(how));
  }

  /** Returns whether nobody asked for it. */
  public boolean failure() {
    return kind != Kind.STOPPED || loops();
  }

  /** Returns the one that explains an absence with both. It is the later, unless that says less. */
  public ProcessExit then(ProcessExit later) {
    return (later.detail() >= detail() ? later : this).after(Math.max(starts, later.starts));
  }

  private int detail() {
    return switch (kind) {
      case REPLACED -> 0;
      case STOPPED -> 1;
      case RESTARTED -> 2;
      case FAILED, TIMED_OUT, CRASHED, KILLED, OUT_OF_MEMORY -> 3;
    };
  }

  /** Returns the steps that end a restart loop. Only root on its node can read an error. */
  public List<Step> loopSteps(String member) {
    Step check = Step.check("See what ends each start, and get the fix", member);
    return switch (kind) {
      case TIMED_OUT -> List.of(Step.allowSlowStart("Turn off the start timeout.", member), check);
      case REPLACED, STOPPED, RESTARTED ->
          Step.concat(List.of(check), Cause.RESTART_LOOP.advice(member));
      case FAILED, CRASHED, KILLED, OUT_OF_MEMORY ->
          List.of(check, Step.readLog("See its last error", member));
    };
  }

  /** Returns a phrase such as {@code member down, stopped on request}. */
  public String text() {
    String limit = value == 0 ? "" : " with a memory limit of " + ValueText.bytes((double) value);
    return (loops() ? Cause.RESTART_LOOP : Cause.MEMBER_DOWN).text()
        + ", "
        + switch (kind) {
          case REPLACED -> "ended before it is ready";
          case STOPPED -> Cause.STOPPED.text();
          case RESTARTED -> "exited and was restarted by systemd";
          case FAILED -> value == 0 ? "its unit failed" : "failed with exit status " + value;
          case TIMED_OUT -> "ended by a systemd timeout";
          case CRASHED -> "ended by signal " + value;
          case KILLED -> "killed" + limit;
          case OUT_OF_MEMORY -> "ran out of memory" + limit;
        };
  }
}
