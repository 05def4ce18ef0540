package io.etcdprobe.core.check;

import io.etcdprobe.core.common.installation.FlagFile;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.storage.LayerFault;
import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.MemberLog;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the node knows about its member's process.
 *
 * @param unit the unit that runs the member; null if there is none, or if systemd did not respond
 * @param limits the limits that the running process has hit
 * @param blocked what keeps a stopped member from writing to its data directory; null if nothing
 *     does
 */
public record Supervision(@Nullable Unit unit, List<Hit> limits, @Nullable LayerFault blocked) {

  /**
   * Returns whether the supervisor knows better than the log why the member is down. It knows who
   * ended the process, and the log knows why it exited by itself.
   */
  public boolean knowsExit(MemberLog log) {
    if (unit == null || unit.state == State.RUNNING) {
      return false;
    }
    Cause logged = log.exit().map(Culprit::cause).orElse(null);
    Exit exit = unit.exit;
    boolean byItself =
        exit == null
            ? logged != null || (unit.state != State.DISABLED && unit.state != State.MASKED)
            : exit.how == How.ERROR || (exit.how == How.CLEANLY && logged == null);
    // A member that was removed, or whose data is damaged, must not simply be started.
    return !byItself && (logged == null || !logged.needsRecovery());
  }

  /**
   * A systemd unit, or a container.
   *
   * @param name the name, such as {@code etcd.service}
   * @param exit how its last process ended; null if none has since the boot, or if that is unknown
   * @param memory its own limit on memory; null if it has none
   * @param files the files that can set etcd's flags, if it exited with an error. The first one
   *     wins
   * @param user the account that it runs as; null if it names none
   */
  public record Unit(
      String name,
      State state,
      @Nullable Exit exit,
      @Nullable WaitDetail memory,
      List<FlagFile> files,
      @Nullable String user) {

    /** Returns the name, which is from the supervisor, for use in a command. */
    public Trusted argument() {
      return new Trusted(name);
    }

    /** Returns the account, if it has one with a plain name or number. */
    public Optional<Trusted> account() {
      return Optional.ofNullable(user)
          .filter(each -> each.matches("\\w[\\w.-]*"))
          .map(Trusted::new);
    }

    /** Returns whether it is not running because of a failure after the given time. */
    public boolean failedSince(Instant from) {
      return state == State.FAILED
          || (state != State.RUNNING
              && exit != null
              && exit.how.failure()
              && exit.time.isAfter(from));
    }
  }

  /** The state of a unit. */
  public enum State {
    RUNNING,
    /** Its process has not reported that it is ready. etcd does so once it has a quorum. */
    STARTING,
    /** It waits for an automatic restart. */
    RESTARTING,
    /** systemd has given up. */
    FAILED,
    STOPPED,
    /** It is stopped, and does not start at boot. */
    DISABLED,
    /** It is stopped, and cannot be started. */
    MASKED
  }

  /**
   * The end of a unit's process.
   *
   * @param status the exit status, such as {@code 1/FAILURE}, or what prevented the launch; empty
   *     if there is none
   * @param times how many processes in a row ended in this way
   */
  public record Exit(How how, String status, int times, Instant time) {
    /** Returns the next second, as journalctl takes a time. */
    public Trusted until() {
      return new Trusted("@" + (time.getEpochSecond() + 1));
    }
  }

  /** The ways in which a process ends. */
  public enum How {
    /** systemd was asked to stop it. */
    ON_REQUEST,
    /** It exited without an error, as after SIGTERM. */
    CLEANLY,
    START_TIMEOUT,
    /** The unit has WatchdogSec, but etcd sends no keep-alive messages. */
    WATCHDOG,
    /** It reached RuntimeMaxSec. */
    RUNTIME_LIMIT,
    /** It had not failed, but was started more often than StartLimitBurst allows. */
    START_LIMIT,
    /** systemd knows this only with cgroup v2. */
    OUT_OF_MEMORY,
    /** It got SIGKILL. */
    KILLED,
    /** systemd could not run the program. */
    NOT_LAUNCHED,
    ERROR;

    /** Returns whether systemd counts this as a failure. */
    public boolean failure() {
      return this != ON_REQUEST && this != CLEANLY;
    }
  }

  /**
   * A limit that was hit at an unknown time.
   *
   * @param count how often the cgroup was throttled, or how many pages etcd had to read again
   */
  public record Hit(WaitReason kind, WaitDetail limit, long count) {}
}
