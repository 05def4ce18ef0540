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
 * Samples the written keys for 2s when they may explain a suspected problem, so that they are known
 * by the time it becomes a finding. Sampling is repeated every five minutes, or sooner if a
 * database starts to grow or grows much faster.
 *
 * <p>A finding names keys only from a sample that was taken while the finding was active. A finding
 * about database size also requires that the sample accounts for the measured growth. This class is
 * not thread-safe.
 */
public final class KeysOnDemand implements AutoCloseable {

  /**
   * The duration of a sample. It is long enough to see a few writes to a hot key, and short enough
   * to finish before a finding is raised.
   */
  static final long SAMPLE_NANOS = 2_000_000_000L;

  static final long INTERVAL_NANOS = 300_000_000_000L;

  /** The minimum time between two samples. */
  static final long MIN_INTERVAL_NANOS = INTERVAL_NANOS / 10;

  /**
   * The maximum age of a usable sample. Writes stop at the quota, so the last sample before that
   * point must stay valid.
   */
  static final long VALID_NANOS = 2 * INTERVAL_NANOS;

  /**
   * The maximum time that a new finding waits for a running sample. Log lines and events contain
   * only the initial text of a finding.
   */
  static final long MAX_WAIT_NANOS = 6_000_000_000L;

  /** Watches the keys of a member. */
  @FunctionalInterface
  public interface Source {

    /**
     * Runs a key watch and blocks until it finishes.
     *
     * @param nanos the duration of the watch
     */
    ReadResult<KeyActivity> watch(URI endpoint, long nanos) throws InterruptedException;
  }

  private final SleepClock clock;
  private final Source source;
  private final boolean delayFindings;
  private @Nullable Thread thread;
  private long startedAt;
  private @Nullable URI endpoint;
  private List<Finding> shown = List.of();

  // The reported database growth in bytes per second, currently and at the start of the latest
  // sample.
  private double growth;
  private double sampledGrowth;

  /** The sample that accounted for the last measured growth, or null if none did. */
  private @Nullable ReadResult<KeyActivity> growthSample;

  // These fields are written by the sampling thread.
  private volatile @Nullable ReadResult<KeyActivity> latest;
  private volatile boolean refused;
  private volatile boolean running;

  /**
   * Creates a sampler that is idle until a problem is suspected.
   *
   * @param clock the clock, which must be the one that the source uses
   * @param delayFindings whether non-critical findings may be delayed by a few seconds, so that
   *     their initial text includes the keys
   */
  public KeysOnDemand(SleepClock clock, Source source, boolean delayFindings) {
    this.clock = clock;
    this.source = source;
    this.delayFindings = delayFindings;
  }

  /**
   * Starts a key watch if one is needed and due.
   *
   * @param suspected the causes of current findings and of suspected problems that may become
   *     findings
   * @param endpoint the endpoint of the member to watch
   */
  public void look(Set<Cause> suspected, URI endpoint) {
    this.endpoint = endpoint;
    if (KeyEvidence.explains(suspected)) {
      sampleAfter(INTERVAL_NANOS);
    }
  }

  private void sampleAfter(long intervalNanos) {
    long now = clock.nanoTime();
    URI member = endpoint;
    if (member != null && !running && (thread == null || now - startedAt >= intervalNanos)) {
      startedAt = now;
      sampledGrowth = growth;
      running = true;
      thread = clock.start(Thread.ofVirtual().name("keys"), () -> watch(member));
    }
  }

  private void watch(URI endpoint) {
    try {
      ReadResult<KeyActivity> result = source.watch(endpoint, SAMPLE_NANOS);
      ReadError error = result.error();
      refused = error != null && error.refusal();
      if (result.ok()) {
        latest = result;
      }
    } catch (InterruptedException closed) {
      // The sampler was closed, so the result is not needed.
    } finally {
      running = false;
    }
  }

  /**
   * Returns the findings, with the most written keys added to those that the keys may explain.
   *
   * @param wall the current wall clock time, comparable to {@link Finding#since}
   */
  public List<Finding> addTo(List<Finding> findings, Instant wall) {
    matchGrowth(findings, wall);
    boolean waiting = delayFindings && running && clock.nanoTime() - startedAt < MAX_WAIT_NANOS;
    shown =
        findings.stream()
            .filter(finding -> !(waiting && canWait(finding, wall)))
            .map(finding -> withKeys(finding, wall))
            .toList();
    return shown;
  }

  /**
   * Checks whether the latest sample accounts for the reported growth, and takes a new sample if it
   * is out of date.
   */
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
      growthSample = sample;
      return;
    }
    growthSample = null;
    if (!current || growth > 2 * sampledGrowth) {
      sampleAfter(MIN_INTERVAL_NANOS);
    }
  }

  private Finding withKeys(Finding finding, Instant wall) {
    ReadResult<KeyActivity> sample = latest;
    if (finding.cause() != Cause.OVERLOAD) {
      sample = growthSample;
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
        && finding.since().isAfter(wall.minusNanos(MAX_WAIT_NANOS))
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
