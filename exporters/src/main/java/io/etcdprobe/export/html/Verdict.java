package io.etcdprobe.export.html;

import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The view model of {@code watch/banner.jte}: what is wrong with a cluster, and what to do. */
public record Verdict(WatchReport report) {

  /** The banner names this many findings besides the first. */
  private static final int NAMED = 3;

  /** Returns the member and the reason. */
  public String title() {
    return Headline.of(report).title();
  }

  /** Returns the finding that the title names, or null if there is nothing to act on. */
  public @Nullable FindingCard lead() {
    return Headline.of(report)
        .finding()
        .map(found -> new FindingCard(found, report.time()))
        .orElse(null);
  }

  /** Returns the first few of the other warnings and critical findings. */
  public List<FindingCard> others() {
    return rest().limit(NAMED).map(finding -> new FindingCard(finding, report.time())).toList();
  }

  /** Counts the warnings and critical findings that the banner does not name. */
  public long omitted() {
    return rest().skip(NAMED).count();
  }

  private Stream<Finding> rest() {
    Finding lead = Headline.of(report).finding().orElse(null);
    return report.findings().stream()
        .filter(finding -> finding.severity() != Severity.INFO && !finding.equals(lead));
  }

  /** Returns the first error of a request, which explains an unknown status. May be empty. */
  public String firstError() {
    return report.members().stream()
        .map(member -> new MemberRow(member, report))
        .flatMap(row -> row.errors().stream())
        .findFirst()
        .orElse("");
  }
}
