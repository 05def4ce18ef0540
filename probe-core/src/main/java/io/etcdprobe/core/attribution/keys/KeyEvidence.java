package io.etcdprobe.core.attribution.keys;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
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

  private KeyEvidence() {}

  /** Whether the written keys may explain any finding with one of these causes. */
  public static boolean explains(Set<Cause> causes) {
    return causes.stream().anyMatch(EXPLAINED::contains);
  }

  /** Whether they may explain this finding: neither a damaged database nor too many connections. */
  private static boolean explains(Finding finding) {
    return switch (finding.cause()) {
      case QUOTA -> true;
      case ALARM -> finding.text().contains("NOSPACE");
      case OVERLOAD ->
          finding.evidence().stream().noneMatch(figure -> figure.key().startsWith("descriptors"));
      default -> false;
    };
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
        finding.text() + "; most written: " + keys.text(byBytes).orElseThrow(),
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
                + "; to see which keys are written most, let the probe's user read all keys")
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
