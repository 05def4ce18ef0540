package io.etcdprobe.watch.live.keys;

import io.etcdprobe.core.attribution.keys.KeyActivity;
import io.etcdprobe.core.attribution.keys.KeyEvidence;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.watch.live.timer.SleepClock;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the most written keys when they may explain a suspected problem. It takes a sample, which
 * is a 2s etcd watch that counts the writes to each key. Sampling starts early, so that the keys
 * are known by the time the problem is reported as a {@link Finding}. It is repeated every five
 * minutes, or sooner if a database starts to grow or grows much faster.
 *
 * <p>A finding names keys only from a sample that was taken while the finding was active. For a
 * finding about database size, the sampled writes must also be large enough to explain the measured
 * growth. This class is not thread-safe.
 */
public final class KeysOnDemand implements AutoCloseable {

  /**
   * How long the keys are watched for one sample. This is long enough to see a few writes to a
   * frequently written key. It is also short enough to finish before the problem is reported.
   */
  static final long SAMPLE_NANOS = 2_000_000_000L;

  static final long INTERVAL_NANOS = 300_000_000_000L;

  /** The minimum time between two samples of the written keys. */
  static final long MIN_INTERVAL_NANOS = INTERVAL_NANOS / 10;

  /**
   * How long a sample of the written keys stays usable. Writes stop when the database reaches its
   * quota. After that, only an older sample can name the keys that filled the database.
   */
  static final long VALID_NANOS = 2 * INTERVAL_NANOS;

  /**
   * The maximum time that a new finding is delayed while the written keys are being counted. The
   * delay helps because a finding is written to log lines and events only once. Keys that are added
   * later would not appear there.
   */
  static final long MAX_WAIT_NANOS = 6_000_000_000L;

  /** Runs a short etcd watch on a member to see which keys are written. */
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

  // The reported database growth in bytes per second. The first field is the current value. The
  // second is the value when the latest sample of written keys started.
  private double growth;
  private double sampledGrowth;

  /**
   * The key writes that explain the last measured database growth. They were counted by a short
   * etcd watch. Null if no such watch explains the growth.
   */
  private @Nullable ReadResult<KeyActivity> growthSample;

  // These fields are written by the sampling thread.
  private volatile @Nullable ReadResult<KeyActivity> latest;
  private volatile boolean refused;
  private volatile boolean running;

  /**
   * Creates a sampler that is idle until a problem is suspected.
   *
   * @param clock the same clock that {@code source} uses
   * @param delayFindings whether a non-critical finding may be delayed by a few seconds, so that
   *     its first report already names the most written keys
   */
  public KeysOnDemand(SleepClock clock, Source source, boolean delayFindings) {
    this.clock = clock;
    this.source = source;
    this.delayFindings = delayFindings;
  }

  /**
   * Starts a short etcd watch (a sample) to find the most written keys. Does so only if the writes
   * may explain a suspected problem and the last sample is old enough.
   *
   * @param suspected the causes of the problems that are already reported or only suspected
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
   * Returns the findings, and adds the most written keys to some of them. A finding gets the keys
   * only if writes to those keys may explain it.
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
   * Checks whether the writes in the latest sample explain the reported database growth. A sample
   * is a short etcd watch that counts the writes to each key. Takes a new sample if the latest
   * sample is out of date.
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
    return refused ? KeyEvidence.addPermissionAdvice(finding) : finding;
  }

  private @Nullable KeyActivity validKeys(@Nullable ReadResult<KeyActivity> sample) {
    return sample == null || clock.nanoTime() - sample.endNanos() > VALID_NANOS
        ? null
        : sample.answer();
  }

  private boolean during(Finding finding, ReadResult<KeyActivity> sample, Instant wall) {
    return !wall.minusNanos(clock.nanoTime() - sample.endNanos()).isBefore(finding.since());
  }

  /**
   * Returns whether a finding may be delayed until the most written keys are known. Only a new,
   * non-critical finding may be delayed.
   */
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
