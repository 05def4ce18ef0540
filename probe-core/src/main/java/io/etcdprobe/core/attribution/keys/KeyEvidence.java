package io.etcdprobe.core.attribution.keys;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.watch.fact.QuotaForecast;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Names the keys that are written most in findings that writes explain: those of the database's
 * space and of the load.
 */
public final class KeyEvidence {

  private static final Set<Cause> EXPLAINED = Set.of(Cause.QUOTA, Cause.OVERLOAD, Cause.ALARM);

  private static final String SOURCE = "Watch";

  /** The bytes that etcd allows for each stored revision (server/storage/quota.go, kvOverhead). */
  private static final int PUT_OVERHEAD = 256;

  /**
   * Keys account for a growth if they cause most of it. They may take twice their size, because a
   * value can leave half of its page empty.
   */
  private static final double LEAST_SHARE = 0.5 / 2;

  private KeyEvidence() {}

  /** Whether the written keys may explain any finding with one of these causes. */
  public static boolean explains(Set<Cause> causes) {
    return causes.stream().anyMatch(EXPLAINED::contains);
  }

  /** Returns whether they may explain this finding. They never explain a corrupt database. */
  private static boolean explains(Finding finding) {
    return EXPLAINED.contains(finding.cause())
        && (finding.cause() != Cause.ALARM || finding.text().contains("NOSPACE"));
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
   * Returns whether the largest group of keys writes enough to cause a growth.
   *
   * @param growth in bytes per second
   */
  public static boolean accountsFor(KeyActivity keys, double growth) {
    return keys.largest(true)
        .map(group -> group.bytesPerSecond() + PUT_OVERHEAD * group.putsPerSecond())
        .filter(written -> written >= LEAST_SHARE * growth)
        .isPresent();
  }

  /** The finding with the most written keys, if they may explain it and any stand out. */
  public static Finding add(Finding finding, KeyActivity keys) {
    boolean byBytes = finding.cause() != Cause.OVERLOAD;
    Optional<KeyGroup> largest = keys.largest(byBytes);
    if (!explains(finding) || largest.isEmpty()) {
      return finding;
    }
    KeyGroup group = largest.get();
    List<Evidence> evidence = new ArrayList<>(finding.evidence());
    evidence.add(new Evidence("most_written_puts_per_second", group.putsPerSecond(), SOURCE));
    evidence.add(new Evidence("most_written_bytes_per_second", group.bytesPerSecond(), SOURCE));
    return changed(
        finding,
        finding.text() + ". Most written: " + keys.text(byBytes).orElseThrow(),
        evidence,
        finding.advice());
  }

  /** The finding with the note that nobody may look which keys are written. */
  public static Finding addRefusal(Finding finding) {
    return explains(finding)
        ? changed(
            finding,
            finding.text(),
            finding.evidence(),
            finding.advice()
                + (finding.advice().endsWith(".") ? "" : ".")
                + " To see the most written keys, let etcd-probe's user read all keys.")
        : finding;
  }

  private static Finding changed(
      Finding finding, String text, List<Evidence> evidence, String advice) {
    return new Finding(
            finding.member(),
            finding.cause(),
            finding.severity(),
            finding.since(),
            text,
            evidence,
            advice)
        .withImpact(finding.impact());
  }
}
