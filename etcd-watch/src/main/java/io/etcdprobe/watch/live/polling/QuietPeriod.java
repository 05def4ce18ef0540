package io.etcdprobe.watch.live.polling;

import io.etcdprobe.core.common.timing.NanoClock;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Tracks whether a cluster is quiet, which means that nothing unusual has been seen for a while.
 * During a quiet period, the members are polled less often. When something unusual is seen, the
 * sleeping polling threads are woken so that they poll sooner. This class is thread-safe.
 */
public final class QuietPeriod {

  /**
   * Polling slows down when nothing unusual has been seen for this long. The diagnosis rules look
   * back over the same length of time.
   */
  public static final long AFTER_NANOS = 30_000_000_000L;

  /** The value for {@code afterNanos} that means polling never slows down. */
  public static final long NEVER = Long.MAX_VALUE;

  /** How long faster polling lasts after the last call to {@link #hurry}. */
  public static final long HURRY_NANOS = 5_000_000_000L;

  private final Set<Runnable> sleepers = ConcurrentHashMap.newKeySet();
  private final AtomicReference<Set<String>> known = new AtomicReference<>(Set.of());
  private final NanoClock clock;
  private final long afterNanos;
  private final AtomicBoolean eased = new AtomicBoolean();
  private volatile long disturbedAt;
  private volatile long hurriedAt;

  private volatile boolean nothingFound;

  /**
   * Creates a tracker that is not quiet at first.
   *
   * @param afterNanos polling slows down when nothing unusual has been seen for this many
   *     nanoseconds. Use {@link #NEVER} to disable the slowdown.
   */
  public QuietPeriod(NanoClock clock, long afterNanos) {
    this.clock = clock;
    this.afterNanos = afterNanos;
    this.disturbedAt = clock.nanoTime();
    this.hurriedAt = disturbedAt - HURRY_NANOS;
  }

  /**
   * Returns whether the cluster is quiet at the given time. Quiet means that nothing unusual has
   * been seen for a while.
   *
   * @param now a {@code System.nanoTime} value
   */
  public boolean at(long now) {
    return now - disturbedAt > afterNanos;
  }

  /**
   * Returns true if nothing unusual has been seen recently. The calling thread may then sleep
   * longer. It is woken when something unusual is seen.
   *
   * <p>A concurrent call to {@link #disturb()} is never missed. Either this method returns false,
   * or {@code disturb} sees that it must wake the sleeping threads.
   */
  public boolean ease() {
    if (!at(clock.nanoTime())) {
      return false;
    }
    eased.set(true);
    return at(clock.nanoTime());
  }

  /** Switches to polling every second for the next 5s. This ends any period of slower polling. */
  public void hurry() {
    long now = clock.nanoTime();
    boolean begins = !hurried(now);
    hurriedAt = now;
    disturb();
    if (begins) {
      sleepers.forEach(Runnable::run);
    }
  }

  /**
   * Works like {@link #hurry}, and has the cluster evaluated at once even if polling is hurried
   * already.
   */
  public void failed() {
    hurry();
    sleepers.forEach(Runnable::run);
  }

  /** Returns whether the members are polled at least every second. */
  public boolean hurried(long now) {
    return now - hurriedAt < HURRY_NANOS;
  }

  /** Records that something unusual was seen. This ends any period of slower polling. */
  public void disturb() {
    disturbedAt = clock.nanoTime();
    if (eased.getAndSet(false)) {
      sleepers.forEach(Runnable::run);
    }
  }

  /**
   * Speeds up polling if a reported problem needs it. Every critical problem speeds up polling. A
   * warning does so if it can go away without a change to the setup. So does any new problem.
   */
  public void found(List<Finding> findings) {
    Set<String> now = new HashSet<>();
    Severity worst = Severity.INFO;
    for (Finding finding : findings) {
      now.add(finding.member() + " " + finding.cause() + " " + finding.severity());
      // A warning about the setup can last for weeks, and faster polling adds no information.
      boolean urgent = !finding.cause().permanent() || finding.severity() == Severity.CRITICAL;
      worst = urgent && finding.severity().above(worst) ? finding.severity() : worst;
    }
    nothingFound = findings.stream().allMatch(finding -> finding.cause().permanent());
    Set<String> before = known.getAndSet(now);
    if (worst != Severity.INFO || !before.containsAll(now)) {
      disturb();
    }
  }

  /**
   * Returns whether the latest evaluation found no problems. Permanent problems, which last until
   * an operator changes the setup, are ignored because they do not need frequent polling.
   */
  public boolean nothingFound() {
    return nothingFound;
  }

  /**
   * Registers a task that runs when something unusual ends the period of slower polling.
   *
   * @param wakeUpTask the task, which must be fast and may run on any thread
   */
  public void add(Runnable wakeUpTask) {
    sleepers.add(wakeUpTask);
  }

  /** Unregisters a task that was passed to {@code add}. */
  public void remove(Runnable wakeUpTask) {
    sleepers.remove(wakeUpTask);
  }
}
