package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.latency.ValueText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How the process of a member that is down has ended, according to systemd on its node. A finding
 * carries it as one piece of {@link Evidence}, so other nodes get a number and no text.
 *
 * @param value the number that its kind describes
 */
public record ProcessExit(Kind kind, long value) {

  private static final String SOURCE = "systemctl show";

  /** The ways in which a process ends. */
  public enum Kind {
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
        : finding.evidence().stream().flatMap(ProcessExit::read).findFirst();
  }

  private static Stream<ProcessExit> read(Evidence evidence) {
    return Stream.of(Kind.values())
        .filter(kind -> kind.key.equals(evidence.key()))
        .map(kind -> new ProcessExit(kind, Math.max(0, (long) evidence.value())));
  }

  /** Returns a copy of a finding that states no exit. */
  public static Finding removeFrom(Finding finding) {
    return finding.withEvidence(
        finding.evidence().stream().filter(each -> read(each).findAny().isEmpty()).toList());
  }

  /** Returns a copy of a finding that states this exit. */
  public Finding addTo(Finding finding) {
    return removeFrom(finding).withMore("", List.of(new Evidence(kind.key, value, SOURCE)));
  }

  /** Returns whether nobody asked for it. */
  public boolean failure() {
    return kind != Kind.STOPPED;
  }

  /** Returns the one that explains an absence with both. It is the later, unless that says less. */
  public ProcessExit then(ProcessExit later) {
    return later.detail() >= detail() ? later : this;
  }

  private int detail() {
    return !failure() ? 0 : kind == Kind.RESTARTED ? 1 : 2;
  }

  /** Returns a phrase such as {@code member down, stopped on request}. */
  public String text() {
    String limit = value == 0 ? "" : " with a memory limit of " + ValueText.bytes((double) value);
    return Cause.MEMBER_DOWN.text()
        + ", "
        + switch (kind) {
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
