package io.etcdprobe.watch.live.keys;

import io.etcdprobe.core.attribution.keys.KeyActivity;
import io.etcdprobe.core.attribution.keys.KeyEvidence;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.member.ReadError;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.watch.live.timer.SleepClock;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Watches the keys of a cluster for two seconds when something is suspected that they may explain,
 * and at most every five minutes. So the keys are known when the suspicion becomes a finding. Call
 * it from one thread.
 */
public final class KeysOnDemand implements AutoCloseable {

  /** Long enough for a few writes of a key that floods, and over before a finding begins. */
  static final long WATCHED_NANOS = 2_000_000_000L;

  static final long APART_NANOS = 300_000_000_000L;

  /**
   * How long keys explain findings. Once the quota is reached nothing is written any more, so those
   * before that moment count.
   */
  static final long VALID_NANOS = 2 * APART_NANOS;

  /**
   * How long a finding waits for a watch that is under way. Lines and events have only the text
   * with which a finding begins.
   */
  static final long AWAITED_NANOS = 6_000_000_000L;

  /** Makes a watch on the keys of a member. */
  @FunctionalInterface
  public interface Source {

    /**
     * Blocks until it is over.
     *
     * @param nanos how long to watch
     */
    ReadResult<KeyActivity> watch(URI endpoint, long nanos) throws InterruptedException;
  }

  private final SleepClock clock;
  private final Source source;
  private final boolean awaited;
  private @Nullable Thread thread;
  private long begunAt;

  // Written by the thread.
  private volatile @Nullable ReadResult<KeyActivity> latest;
  private volatile boolean refused;
  private volatile boolean running;

  /**
   * @param clock by which the source works
   * @param awaited whether findings that are not critical may begin some seconds later, so that
   *     they begin with the keys
   */
  public KeysOnDemand(SleepClock clock, Source source, boolean awaited) {
    this.clock = clock;
    this.source = source;
    this.awaited = awaited;
  }

  /**
   * Starts a watch if it is needed and due.
   *
   * @param suspected causes of findings, and of suspicions that may become findings
   * @param endpoint of the member to ask
   */
  public void look(Set<Cause> suspected, URI endpoint) {
    long now = clock.nanoTime();
    if (KeyEvidence.explains(suspected) && (thread == null || now - begunAt >= APART_NANOS)) {
      begunAt = now;
      running = true;
      thread = clock.start(Thread.ofVirtual().name("keys"), () -> watch(endpoint));
    }
  }

  private void watch(URI endpoint) {
    try {
      ReadResult<KeyActivity> result = source.watch(endpoint, WATCHED_NANOS);
      ReadError error = result.error();
      refused = error != null && error.refusal();
      ReadResult<KeyActivity> before = latest;
      KeyActivity activity = result.answer();
      if (activity != null
          && (before == null
              || !activity.groups().isEmpty()
              || result.endNanos() - before.endNanos() > VALID_NANOS)) {
        latest = result;
      }
    } catch (InterruptedException closed) {
      // Nobody needs the result.
    } finally {
      running = false;
    }
  }

  /**
   * The findings, with the keys that were written most where these may explain them.
   *
   * @param wall the present time, as in {@link Finding#since}
   */
  public List<Finding> addTo(List<Finding> findings, Instant wall) {
    long now = clock.nanoTime();
    if (awaited && running && now - begunAt < AWAITED_NANOS) {
      Instant begun = wall.minusNanos(AWAITED_NANOS);
      return findings.stream().filter(finding -> !waits(finding, begun)).toList();
    }
    ReadResult<KeyActivity> known = latest;
    KeyActivity activity = known == null ? null : known.answer();
    if (known != null && activity != null && now - known.endNanos() <= VALID_NANOS) {
      return findings.stream().map(finding -> KeyEvidence.add(finding, activity)).toList();
    }
    return refused ? findings.stream().map(KeyEvidence::addRefusal).toList() : findings;
  }

  /** Whether a finding has only begun with the watch and can wait for its end. */
  private static boolean waits(Finding finding, Instant begun) {
    return finding.severity() != Severity.CRITICAL
        && finding.since().isAfter(begun)
        && KeyEvidence.explains(Set.of(finding.cause()));
  }

  @Override
  public void close() {
    if (thread != null) {
      thread.interrupt();
    }
  }
}
