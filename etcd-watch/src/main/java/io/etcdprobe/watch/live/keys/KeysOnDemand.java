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
 * Samples the written keys for two seconds when they may explain a suspicion, so that they are
 * known when it becomes a finding. It repeats that every five minutes, and sooner if a database
 * starts to grow or grows much faster.
 *
 * <p>A finding names keys only from a sample that was taken while it lasted. A finding about space
 * needs a sample that accounts for a measured growth. Call this class from one thread.
 */
public final class KeysOnDemand implements AutoCloseable {

  /** Long enough for a few writes of a key that floods, and over before a finding begins. */
  static final long WATCHED_NANOS = 2_000_000_000L;

  static final long APART_NANOS = 300_000_000_000L;

  /** The shortest time between two samples. */
  static final long LEAST_APART_NANOS = APART_NANOS / 10;

  /**
   * How long a sample is used. Nothing is written at the quota, so the last one before it counts.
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
  private @Nullable URI endpoint;
  private List<Finding> shown = List.of();

  // The reported growth in bytes per second, now and when the latest sample began.
  private double growth;
  private double sampledGrowth;

  /** The sample that accounted for the last measured growth; null if none did. */
  private @Nullable ReadResult<KeyActivity> ofGrowth;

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
    this.endpoint = endpoint;
    if (KeyEvidence.explains(suspected)) {
      sampleAfter(APART_NANOS);
    }
  }

  private void sampleAfter(long apartNanos) {
    long now = clock.nanoTime();
    URI member = endpoint;
    if (member != null && !running && (thread == null || now - begunAt >= apartNanos)) {
      begunAt = now;
      sampledGrowth = growth;
      running = true;
      thread = clock.start(Thread.ofVirtual().name("keys"), () -> watch(member));
    }
  }

  private void watch(URI endpoint) {
    try {
      ReadResult<KeyActivity> result = source.watch(endpoint, WATCHED_NANOS);
      ReadError error = result.error();
      refused = error != null && error.refusal();
      if (result.ok()) {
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
    matchGrowth(findings, wall);
    boolean waiting = awaited && running && clock.nanoTime() - begunAt < AWAITED_NANOS;
    shown =
        findings.stream()
            .filter(finding -> !(waiting && canWait(finding, wall)))
            .map(finding -> withKeys(finding, wall))
            .toList();
    return shown;
  }

  /** Checks the latest sample against the reported growth, and replaces it if it is out of date. */
  private void matchGrowth(List<Finding> findings, Instant wall) {
    List<Finding> growing =
        findings.stream().filter(finding -> KeyEvidence.growth(finding) > 0).toList();
    growth = growing.stream().mapToDouble(KeyEvidence::growth).max().orElse(0);
    ReadResult<KeyActivity> sample = latest;
    KeyActivity keys = validKeys(sample);
    if (growing.isEmpty() || sample == null || keys == null) {
      return;
    }
    boolean current = growing.stream().anyMatch(finding -> during(finding, sample, wall));
    if (current && KeyEvidence.accountsFor(keys, growth)) {
      ofGrowth = sample;
      return;
    }
    ofGrowth = null;
    if (!current || growth > 2 * sampledGrowth) {
      sampleAfter(LEAST_APART_NANOS);
    }
  }

  private Finding withKeys(Finding finding, Instant wall) {
    ReadResult<KeyActivity> sample = latest;
    if (finding.cause() != Cause.OVERLOAD) {
      sample = ofGrowth;
    } else if (sample != null && !during(finding, sample, wall)) {
      sample = null;
    }
    KeyActivity keys = validKeys(sample);
    if (keys != null) {
      return KeyEvidence.add(finding, keys);
    }
    return refused ? KeyEvidence.addRefusal(finding) : finding;
  }

  private @Nullable KeyActivity validKeys(@Nullable ReadResult<KeyActivity> sample) {
    return sample == null || clock.nanoTime() - sample.endNanos() > VALID_NANOS
        ? null
        : sample.answer();
  }

  private boolean during(Finding finding, ReadResult<KeyActivity> sample, Instant wall) {
    return !wall.minusNanos(clock.nanoTime() - sample.endNanos()).isBefore(finding.since());
  }

  /** Returns whether a finding is new and can wait for the end of the sample. */
  private boolean canWait(Finding finding, Instant wall) {
    return finding.severity() != Severity.CRITICAL
        && finding.since().isAfter(wall.minusNanos(AWAITED_NANOS))
        && KeyEvidence.explains(Set.of(finding.cause()))
        && shown.stream()
            .noneMatch(
                old -> old.cause() == finding.cause() && old.member().equals(finding.member()));
  }

  @Override
  public void close() {
    if (thread != null) {
      thread.interrupt();
    }
  }
}
