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
import org.jspecify.annotations.Nullable;

/**
 * Whether nothing unusual was seen for a while. All sources are then asked less often. When
 * something unusual is seen, the threads that sleep until a distant question are woken and ask
 * sooner. Any thread may use it.
 */
public final class QuietPeriod {

  /** It begins after this time without anything unusual. The rules look back at answers as far. */
  public static final long AFTER_NANOS = 30_000_000_000L;

  /** The time after which it begins if it never does. */
  public static final long NEVER = Long.MAX_VALUE;

  /** How long an inspection lasts after the last request for it. */
  private static final long INSPECTION_NANOS = 5_000_000_000L;

  private final Set<Runnable> sleepers = ConcurrentHashMap.newKeySet();
  private final AtomicReference<Set<String>> known = new AtomicReference<>(Set.of());
  private final NanoClock clock;
  private final long afterNanos;
  private final @Nullable FullRateClusters attention;
  private final AtomicBoolean eased = new AtomicBoolean();
  private volatile long disturbedAt;
  private volatile long inspectedAt;
  private volatile long hurriedAt;
  private volatile boolean nothingFound;
  private volatile boolean ended;

  private QuietPeriod(
      NanoClock clock, long afterNanos, @Nullable FullRateClusters attention, long disturbedAt) {
    this.clock = clock;
    this.afterNanos = afterNanos;
    this.attention = attention;
    this.disturbedAt = disturbedAt;
    this.inspectedAt = clock.nanoTime() - INSPECTION_NANOS;
    this.hurriedAt = inspectedAt;
  }

  /**
   * Of the only cluster that is watched.
   *
   * @param afterNanos the time without anything unusual after which quiet begins, or {@link #NEVER}
   */
  public QuietPeriod(NanoClock clock, long afterNanos) {
    this(clock, afterNanos, null, clock.nanoTime());
  }

  /**
   * Of one of many clusters. It begins quiet, and ends only if the cluster gets attention.
   *
   * @param limits that the clusters share
   */
  public static QuietPeriod ofMany(NanoClock clock, SharedLimits limits) {
    return new QuietPeriod(
        clock, AFTER_NANOS, limits.attention(), clock.nanoTime() - AFTER_NANOS - 1);
  }

  /**
   * Whether it is quiet.
   *
   * @param now a nanoTime tick
   */
  public boolean at(long now) {
    return now - disturbedAt > afterNanos;
  }

  /**
   * Returns whether it is quiet, for a caller that then sleeps longer. The caller is woken when the
   * quiet ends. A disturbance at this very moment is either seen here, or it sees that it has to
   * wake the sleepers.
   */
  public boolean ease() {
    if (!at(clock.nanoTime())) {
      return false;
    }
    eased.set(true);
    return at(clock.nanoTime());
  }

  /** Ends the quiet period, and has sources polled every second for the next five seconds. */
  public void hurry() {
    long now = clock.nanoTime();
    boolean begins = !hurrying(now);
    hurriedAt = now;
    disturb();
    if (begins) {
      sleepers.forEach(Runnable::run);
    }
  }

  /** Returns whether {@link #hurry} was called recently. */
  public boolean hurrying(long now) {
    return now - hurriedAt < INSPECTION_NANOS;
  }

  /** Does what {@link #hurry} does, and asks for the readings that only {@code can-stop} needs. */
  public void inspect() {
    inspectedAt = clock.nanoTime();
    hurry();
  }

  /** Returns whether {@link #inspect} was called recently. */
  public boolean inspecting(long now) {
    return now - inspectedAt < INSPECTION_NANOS;
  }

  /** Notes that something unusual was seen. */
  public void disturb() {
    disturb(false);
  }

  /** Notes that something fails. Among many clusters it goes before what is only unusual. */
  public void alarm() {
    disturb(true);
  }

  /** Notes a suspicion. Among many clusters, the full rate then confirms or refutes it. */
  public void suspect() {
    if (attention != null) {
      disturb();
    }
  }

  private void disturb(boolean fails) {
    long now = clock.nanoTime();
    if (attention != null) {
      boolean turned = attention.turnsTo(this, fails, now);
      if (ended) {
        attention.leave(this); // a question that was under way when the watch closed
      }
      if (!turned) {
        return;
      }
    }
    disturbedAt = now;
    if (eased.getAndSet(false)) {
      sleepers.forEach(Runnable::run);
    }
  }

  /**
   * Ends the quiet period for a critical finding, and for a warning that is not permanent. For any
   * new finding, too, if no other cluster needs attention.
   */
  public void found(List<Finding> findings) {
    Set<String> now = new HashSet<>();
    Severity worst = Severity.INFO;
    for (Finding finding : findings) {
      now.add(finding.member() + " " + finding.cause() + " " + finding.severity());
      // A warning about the setup can last for weeks, and more readings add nothing to it.
      boolean urgent = !finding.cause().permanent() || finding.severity() == Severity.CRITICAL;
      worst = urgent && finding.severity().compareTo(worst) > 0 ? finding.severity() : worst;
    }
    nothingFound = findings.stream().allMatch(finding -> finding.cause().permanent());
    Set<String> before = known.getAndSet(now);
    if (worst != Severity.INFO || (attention == null && !before.containsAll(now))) {
      disturb(worst == Severity.CRITICAL);
    }
  }

  /** Returns whether the latest judgment had no finding that needs frequent readings. */
  public boolean nothingFound() {
    return nothingFound;
  }

  /**
   * Registers a task that runs when the quiet period ends.
   *
   * @param waking quick, may run on any thread
   */
  public void add(Runnable waking) {
    sleepers.add(waking);
  }

  /** The cluster is no longer watched. */
  public void end() {
    ended = true;
    if (attention != null) {
      attention.leave(this);
    }
  }

  /** Removes the task. */
  public void remove(Runnable waking) {
    sleepers.remove(waking);
  }
}
