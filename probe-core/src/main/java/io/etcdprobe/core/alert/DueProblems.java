package io.etcdprobe.core.alert;

import io.etcdprobe.core.alert.Problem.Kind;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Assessment;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds the pages that this sidecar would send without its peers to the problems that are due. So a
 * peer can change whom a page blames, but cannot hold it back (decision 0096). Not thread-safe.
 */
final class DueProblems {

  private static final Set<Kind> PAGES =
      Set.of(
          Kind.UNAVAILABLE,
          Kind.WRITES_REFUSED,
          Kind.REQUESTS_FAILING,
          Kind.CUT_OFF,
          Kind.IN_DANGER);

  private final AlertDelays withPeers = new AlertDelays();
  private final AlertDelays withoutPeers = new AlertDelays();

  /** Works like {@link AlertDelays#due}. */
  List<Problem> due(
      Assessment concluded,
      WatchReport latest,
      List<Finding> findings,
      String own,
      @Nullable Duration sinceCommit) {
    List<Problem> all = withPeers.due(concluded, latest, findings, own, sinceCommit);
    Assessment alone = Objects.requireNonNullElse(concluded.alone(), concluded);
    WatchReport measured =
        concluded.alone() == null ? latest : alone.addTo(latest.judgedAgain(findings, List.of()));
    return Stream.concat(
            all.stream(),
            withoutPeers.due(alone, measured, findings, own, sinceCommit).stream()
                .filter(page -> PAGES.contains(page.id().kind()))
                .filter(page -> all.stream().noneMatch(each -> covers(each, page))))
        .toList();
  }

  private static boolean covers(Problem sent, Problem page) {
    Kind kind = page.id().kind();
    return sent.id().kind() == kind
        || (sent.id().kind() == Kind.UNAVAILABLE && kind == Kind.REQUESTS_FAILING);
  }
}
