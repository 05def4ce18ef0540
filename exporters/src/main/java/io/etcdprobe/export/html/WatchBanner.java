package io.etcdprobe.export.html;

import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.export.text.CulpritText;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The view model of {@code watch/banner.jte}, which shows a cluster's main problem and the
 * recommended action.
 */
public record WatchBanner(WatchReport report) {

  /** The page's banner lists the main finding and at most this many other findings. */
  private static final int NAMED = 3;

  /**
   * Returns the title of the page's banner. The title names the affected member and the problem.
   */
  public String title() {
    return Headline.of(report, 1, CulpritText::title).title();
  }

  /**
   * Returns the main finding, which appears in the banner's title. Returns null if no finding needs
   * action.
   */
  public @Nullable FindingCard lead() {
    return Headline.of(report).finding().map(FindingCard::new).orElse(null);
  }

  /** Returns for how long the leading incident has gone on, or null if there is none. */
  public @Nullable Duration age() {
    return report.incidents().isEmpty()
        ? null
        : Duration.between(report.incidents().getFirst().since(), report.time());
  }

  /**
   * Returns up to three more warnings or critical findings for the banner. The main finding is not
   * included.
   */
  public List<FindingCard> others() {
    return rest().limit(NAMED).map(FindingCard::new).toList();
  }

  /** Counts the warnings and critical findings that do not fit in the page's banner. */
  public long omitted() {
    return rest().skip(NAMED).count();
  }

  private Stream<Finding> rest() {
    Finding lead = Headline.of(report).finding().orElse(null);
    return report.findings().stream()
        .filter(finding -> finding.severity() != Severity.INFO && !finding.equals(lead));
  }

  /**
   * Returns the first request error, or an empty string if no request failed. The page shows this
   * error to explain why the status is unknown.
   */
  public String firstError() {
    return report.members().stream()
        .map(member -> new MemberRow(member, report))
        .flatMap(row -> row.errors().stream())
        .findFirst()
        .orElse("");
  }
}
