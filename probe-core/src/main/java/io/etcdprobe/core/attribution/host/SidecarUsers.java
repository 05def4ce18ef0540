package io.etcdprobe.core.attribution.host;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.WatchReport;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes over from the reports of a member's sidecar who used the member's machine. A watch from
 * elsewhere cannot see that itself. Who was named for a finding is named until it ends. Use one for
 * each member, from one thread.
 */
public final class SidecarUsers {

  /**
   * A sidecar compares the time of a finding with the ten minutes before. So what began earlier is
   * no cause of this finding.
   */
  private static final Duration COMPARED = Duration.ofMinutes(10);

  /**
   * What the sidecar found.
   *
   * @param since when the finding began that it was taken for
   */
  private record Known(Instant since, Finding ofSidecar) {}

  private final Map<Cause, Known> known = new EnumMap<>(Cause.class);

  /** Whether a finding is about something that a member's sidecar may know more of. */
  public static boolean mayKnow(Finding finding) {
    return Resource.of(finding) != null;
  }

  /**
   * The finding with what the sidecar reports about the users of the same disk, processors or
   * memory; the same finding if it reports nothing of them. The sidecar's finding with the same
   * cause counts more than another one.
   *
   * @param finding of this member
   * @param latest the sidecar's report; null if there is none from the time of the finding
   */
  public Finding complete(Finding finding, @Nullable WatchReport latest) {
    Known before = known.get(finding.cause());
    Stream<Finding> earlier =
        before != null && before.since().equals(finding.since())
            ? Stream.of(before.ofSidecar())
            : Stream.empty();
    Stream<Finding> now = latest == null ? Stream.empty() : latest.findings().stream();
    // The sort keeps the order of equals, so the latest one is first.
    Finding best =
        Stream.concat(now, earlier)
            .filter(other -> isAboutTheSame(other, finding))
            .sorted(
                Comparator.comparing((Finding other) -> other.cause() != finding.cause())
                    .thenComparing(other -> other.contributors().isEmpty()))
            .findFirst()
            .orElse(null);
    if (best == null) {
      return finding;
    }
    known.put(finding.cause(), new Known(finding.since(), best));
    return finding.with(UsageText.sentence(best, finding.since()), best.contributors());
  }

  private static boolean isAboutTheSame(Finding other, Finding finding) {
    Resource resource = Resource.of(finding);
    return resource != null
        && Resource.of(other) == resource
        && other.member().equals(finding.member())
        && (other.cause() == finding.cause()
            || !other.since().isBefore(finding.since().minus(COMPARED)))
        && !UsageText.sentence(other, finding.since()).isEmpty();
  }
}
