package io.etcdprobe.testing;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.LoadSource;
import java.time.Instant;
import java.util.stream.Collectors;

/** Flattens culprits for assertions, in the modules that cannot use the exporters. */
public final class Culprits {

  private Culprits() {}

  /** Returns the fields of the finding's culprit on one line; empty if it has none. */
  public static String flat(Finding finding) {
    LoadSource culprit = finding.culprit();
    if (culprit == null) {
      return "";
    }
    Contributor steady = culprit.steady();

    return (culprit.discardedBytes() == 0
            ? ""
            : "discarded " + ValueText.bytes((double) culprit.discardedBytes()) + ", ")
        + culprit.kind().key()
        + culprit.contributors().stream()
            .map(each -> " " + flat(each))
            .collect(Collectors.joining(";"))
        + (steady == null ? "" : " " + flat(steady))
        + (culprit.skipped() ? ", skipped" : "");
  }

  private static String flat(Contributor each) {
    Double share = each.share();
    Instant since = each.since();
    Instant until = each.until();
    return String.join(" ", each.name(), each.use().key(), each.amount())
        + (share == null ? "" : ", " + ValueText.percent(share))
        + (since == null || until == null
            ? ""
            : ", from "
                + ValueText.time(since).replace(" UTC", "")
                + " to "
                + ValueText.time(until));
  }
}
