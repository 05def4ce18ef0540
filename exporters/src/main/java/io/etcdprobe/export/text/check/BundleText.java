package io.etcdprobe.export.text.check;

import io.etcdprobe.core.check.CheckReport;
import java.time.temporal.ChronoUnit;

/** Writes the description that a bundle has in its README.txt. */
public final class BundleText {

  private BundleText() {}

  /** Returns what a bundle holds and what was removed from it. */
  public static String readme(CheckReport report, boolean redacted) {
    return """
    etcd-probe %s collected this bundle at %s. Status: %s.

    Open report.html first. To find the cause of a past incident, run:
      etcd-probe explain FILE.tar.gz

      report.html  the result of the check
      check.json   the same result for programs
      members.txt  the member list, as etcdctl prints it
      flags/       each member's flags. Other nodes show only their command line
      metrics/     each member's /metrics page
      logs/        the end of this node's etcd log
      history/     the sidecar's latencies and incidents, and the latest traces
                   (etcd-probe watch --replay history/FILE.trace.gz)

    Keys, values, passwords, tokens and names of Secrets were removed. A * or
    "(removed)" stands for anything that is not known to be safe. File paths and
    the names of processes and pods that caused load were kept.
    Member names, host names and IP addresses were %s.
    """
        .formatted(
            report.tool().version(),
            report.time().truncatedTo(ChronoUnit.SECONDS),
            report.status().name(),
            redacted ? "replaced. The sender has the list" : "kept");
  }
}
