package io.etcdprobe.fsync.host.wait;

import io.etcdprobe.core.common.stall.Wait;
import io.etcdprobe.core.common.stall.WaitReason;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Samples the threads of a process: rarely while all is well, and 20 times a second while the
 * process is late. It has its own thread, so a read of /proc that blocks only leaves a gap in the
 * samples. No method blocks, and any thread may call them.
 */
public final class WaitSampler implements AutoCloseable {
  private static final long FAST_NANOS = Duration.ofMillis(50).toNanos();
  private static final long IDLE_NANOS = Duration.ofMillis(250).toNanos();
  private static final long RARE_NANOS = Duration.ofSeconds(30).toNanos();

  /** Fast sampling continues this long after the process was last late. */
  private static final long LINGER_NANOS = Duration.ofSeconds(2).toNanos();

  /** Limits sampling to about 1/20 of a CPU if the process has many threads. */
  private static final int COST_FACTOR = 20;

  /** A sample says nothing about a longer period than this. */
  private static final long GAP_NANOS = Duration.ofSeconds(1).toNanos();

  /** Equal samples are merged up to this length, and published only then. */
  private static final long MERGED_NANOS = Duration.ofMillis(200).toNanos();

  private static final long KEPT_NANOS = Duration.ofSeconds(30).toNanos();

  private final Thread thread = Thread.ofPlatform().daemon().name("waits").unstarted(this::run);
  private final Deque<Wait> waits = new ArrayDeque<>();
  private final Map<WaitReason, Long> totals = new EnumMap<>(WaitReason.class);
  private @Nullable Wait open;
  private volatile BooleanSupplier late = () -> false;
  private volatile @Nullable WaitReader reader;
  private volatile @Nullable Consumer<Wait> listener;
  private volatile boolean closed;

  /**
   * Starts a sampler that reads a process only when it is late, and for a short time afterward.
   *
   * @param late see {@link #hurryWhile}
   * @param listener gets each sample that was taken while the condition held, on the sampler's
   *     thread
   */
  public static WaitSampler whileLate(
      WaitReader process, BooleanSupplier late, Consumer<Wait> listener) {
    WaitSampler sampler = new WaitSampler();
    sampler.listener = listener;
    sampler.hurryWhile(late);
    sampler.follow(process);
    return sampler;
  }

  /** Sets the condition for fast sampling. It is tested four times a second and must not block. */
  public void hurryWhile(BooleanSupplier condition) {
    late = condition;
  }

  /** Starts to sample a process instead of the previous one. */
  public synchronized void follow(WaitReader process) {
    reader = process;
    // Only the search for a culprit can tell that a device is busy with another process.
    EnumSet.complementOf(EnumSet.of(WaitReason.BUSY_DEVICE))
        .forEach(reason -> totals.putIfAbsent(reason, 0L));
    if (thread.getState() == Thread.State.NEW && !closed) {
      thread.start();
    }
  }

  private void run() {
    long sampledAt = System.nanoTime();
    long fastUntil = sampledAt;
    boolean fast = false;
    Consumer<Wait> whileLate = listener;
    try {
      while (!closed) {
        WaitReader process = Objects.requireNonNull(reader);
        long now = System.nanoTime();
        boolean hurry = late.getAsBoolean();
        boolean continues = fast;
        fast = hurry || fastUntil - now > 0;
        if (fast && continues) {
          Wait wait = process.read(sampledAt, now);
          if (System.nanoTime() - sampledAt < GAP_NANOS) {
            add(wait);
            if (whileLate != null && hurry) {
              whileLate.accept(wait);
            }
          }
          sampledAt = now;
        } else if (fast || (whileLate == null && now - sampledAt >= RARE_NANOS)) {
          // This read is also the baseline of the next sample.
          hurry |= process.blocked();
          sampledAt = now;
          fast |= hurry;
        }
        forgetBefore(now - KEPT_NANOS);
        fastUntil = hurry ? now + LINGER_NANOS : fastUntil;
        long cost = System.nanoTime() - now;
        TimeUnit.NANOSECONDS.sleep(
            fast ? Math.clamp(COST_FACTOR * cost, FAST_NANOS, IDLE_NANOS) : IDLE_NANOS);
      }
    } catch (InterruptedException ended) {
      // The sampler is being closed.
    }
  }

  /** Returns whether a process has been found to sample. */
  public boolean follows() {
    return reader != null;
  }

  /** Takes a sample of a CPU limit, or none, while there is no process to follow. */
  public synchronized void take(@Nullable Wait sample, long nowNanos) {
    if (sample != null) {
      totals.putIfAbsent(WaitReason.CPU_LIMIT, 0L);
      add(sample);
    }
    forgetBefore(nowNanos - KEPT_NANOS);
  }

  synchronized void add(Wait wait) {
    WaitReason reason = wait.reason();
    if (reason != null) {
      totals.merge(reason, wait.toNanos() - wait.fromNanos(), Long::sum);
    }
    Wait before = open;
    boolean continues = before != null && continues(before, wait);
    if (before != null && !continues) {
      waits.add(before);
    }
    Wait merged =
        before != null && continues
            ? new Wait(before.fromNanos(), wait.toNanos(), reason, wait.detail())
            : wait;
    open = merged;
    if (merged.toNanos() - merged.fromNanos() >= MERGED_NANOS) {
      waits.add(merged);
      open = null;
    }
  }

  private static boolean continues(Wait before, Wait wait) {
    return before.toNanos() == wait.fromNanos()
        && before.reason() == wait.reason()
        && Objects.equals(before.detail(), wait.detail());
  }

  synchronized void forgetBefore(long nanos) {
    while (!waits.isEmpty() && waits.getFirst().toNanos() - nanos < 0) {
      Wait old = waits.removeFirst();
      if (old.reason() != null && !waits.isEmpty() && continues(old, waits.getFirst())) {
        Wait next = waits.removeFirst();
        waits.addFirst(new Wait(old.fromNanos(), next.toNanos(), old.reason(), old.detail()));
      }
    }
  }

  /** Returns the last 30s of samples, oldest first. A wait that began earlier keeps its start. */
  public synchronized List<Wait> recent() {
    return List.copyOf(waits);
  }

  /**
   * Returns the nanoseconds that the process waited while it was sampled often, by reason. The map
   * is empty until a process is followed. From then on, it has every reason that a sample can have.
   */
  public synchronized Map<WaitReason, Long> totals() {
    return new EnumMap<>(totals);
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
  }
}
