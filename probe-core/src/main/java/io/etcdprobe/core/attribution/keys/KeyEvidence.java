package io.etcdprobe.core.attribution.keys;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Culprit;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.KeyGroup;
import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.fact.QuotaForecast;
import io.etcdprobe.core.watch.space.DatabaseSpace;
import io.etcdprobe.core.watch.space.SpaceAdvice;
import io.etcdprobe.core.watch.space.StoredData;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Adds the most written or stored keys to findings about database space or load. Writes to keys can
 * cause both kinds of problem.
 */
public final class KeyEvidence {

  private static final Set<Cause> EXPLAINED = Set.of(Cause.QUOTA, Cause.OVERLOAD, Cause.ALARM);

  /**
   * The overhead in bytes that etcd assumes for each stored revision (server/storage/quota.go,
   * kvOverhead).
   */
  private static final int PUT_OVERHEAD = 256;

  /**
   * Writes to a key explain the database growth if the written bytes are at least this fraction of
   * the growth.
   *
   * <p>The writes must cause at least half of the growth, which gives the 0.5. That is divided by 2
   * because a value can take up twice its size in the database, if it leaves half of its page
   * empty.
   */
  private static final double MIN_SHARE = 0.5 / 2;

  private KeyEvidence() {}

  /** Returns whether any of these causes is a problem that writes to etcd's keys can produce. */
  public static boolean explains(Set<Cause> causes) {
    return causes.stream().anyMatch(EXPLAINED::contains);
  }

  /**
   * Returns whether writes to etcd's keys can cause the problem in this finding. An alarm counts
   * only if it is NOSPACE, because writes do not explain a corrupt database.
   */
  private static boolean explains(Finding finding) {
    return EXPLAINED.contains(finding.cause())
        && (finding.cause() != Cause.ALARM
            || finding.evidence().stream()
                .map(Evidence::key)
                .anyMatch(Alarm.evidenceKey(Alarm.NOSPACE)::equals));
  }

  /** Returns the database growth that a finding reports, in bytes per second; 0 if it has none. */
  public static double growth(Finding finding) {
    return finding.evidence().stream()
        .filter(evidence -> evidence.key().equals(QuotaForecast.GROWTH_KEY))
        .mapToDouble(Evidence::value)
        .findFirst()
        .orElse(0);
  }

  /**
   * Returns whether one key or key prefix receives enough writes to explain the database growth.
   * Only the key or prefix with the most written bytes is checked.
   *
   * @param growth the database growth, in bytes per second
   */
  public static boolean accountsFor(KeyActivity keys, double growth) {
    return keys.largestWithPrefixes()
        .map(group -> group.bytesPerSecond() + PUT_OVERHEAD * group.putsPerSecond())
        .filter(written -> written >= MIN_SHARE * growth)
        .isPresent();
  }

  /**
   * Adds the most written key or key prefix to a finding. Two conditions must hold, or the finding
   * is returned unchanged. Writes must be a possible cause of the problem, and one key or prefix
   * must have a large share of the writes.
   */
  public static Finding add(Finding finding, KeyActivity keys) {
    boolean byBytes = finding.cause() != Cause.OVERLOAD;
    Optional<KeyGroup> largest = byBytes ? keys.largestWithPrefixes() : keys.largest(false);
    if (!explains(finding) || largest.isEmpty()) {
      return finding;
    }
    Finding named = finding.withCulprit(Culprit.of(largest.get()));
    return aboutSpace(named) ? named.withAdvice(advice(named).steps()) : named;
  }

  /** Returns whether a finding is about the quota or NOSPACE. */
  public static boolean aboutSpace(Finding finding) {
    return explains(finding) && finding.cause() != Cause.OVERLOAD;
  }

  /**
   * Adds what fills the database to a finding about its space, and chooses the steps from that.
   * Other findings are returned unchanged.
   *
   * @param counted the count of all keys, which may have failed
   */
  public static Finding addStored(Finding finding, ReadResult<StoredData> counted) {
    if (!aboutSpace(finding)) {
      return finding;
    }
    StoredData stored = counted.answer();
    DatabaseSpace sizes = DatabaseSpace.of(finding.evidence());
    if (stored == null || sizes == null) {
      Finding blind = finding.withAdvice(advice(finding).stepsWithoutAccess());
      ReadError error = counted.error();
      return error != null && error.refusal() ? addPermissionAdvice(blind) : blind;
    }
    if (!stored.grouped()) {
      return finding.withAdvice(advice(finding).steps(stored));
    }
    double live = sizes.liveBytes(stored);
    double history = sizes.inUseBytes() - live;
    String largest =
        stored
            .largest()
            .filter(group -> live > history)
            .map(group ->
                " (" + ValueText.percent(stored.share(group)) + " in " + group.name() + ")")
            .orElse("");
    return finding
        .withMore(
            ". It holds about %s of live data%s, %s of history and %s of free space"
                .formatted(
                    ValueText.bytes(live),
                    largest,
                    ValueText.bytes(history),
                    ValueText.bytes((double) sizes.freeBytes())),
            List.of(
                new Evidence(DatabaseSpace.LIVE_KEY, live, "KV.Range"),
                new Evidence("db_history_bytes", history, "KV.Range")))
        .withAdvice(advice(finding).steps(stored));
  }

  private static SpaceAdvice advice(Finding finding) {
    Culprit culprit = finding.culprit();
    return SpaceAdvice.of(finding.evidence(), culprit == null ? null : culprit.name().orElse(null));
  }

  /**
   * Adds the advice to give etcd-probe's user read access to all keys. It is called when etcd
   * denied a watch on the keys. The advice is added only if writes can cause the finding.
   */
  public static Finding addPermissionAdvice(Finding finding) {
    return explains(finding)
        ? finding.withAdvice(
            Step.concat(
                finding.advice(),
                List.of(
                    Step.of("To see which keys cause this, let etcd-probe's user read all keys."))))
        : finding;
  }
}
