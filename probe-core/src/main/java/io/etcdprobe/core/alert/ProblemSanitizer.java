package io.etcdprobe.core.alert;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.LoadSource;
import io.etcdprobe.core.finding.WatchReport;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Limits the text that strangers choose in a finding. A notification needs more than a terminal,
 * because chat and ticket systems render markup, and make a link of anything like a host name.
 */
public final class ProblemSanitizer {

  private static final int NAME_LENGTH = 63;

  private static final String WORD = "\\p{Alnum}+(?:[-_/]\\p{Alnum}+)*";

  /** Matches one word. Only a systemd unit may have a dot. */
  private static final Pattern NAME =
      Pattern.compile(
          WORD + "(?:(?:@" + WORD + ")?\\.(?:service|scope|slice|socket|mount|swap)\\z)?");

  /** The causes whose text quotes an error, in parentheses. Whoever holds the port chooses it. */
  private static final Set<Cause> QUOTE_ERRORS =
      Set.of(
          Cause.MEMBER_DOWN,
          Cause.NOT_REACHABLE,
          Cause.NETWORK_PARTITION,
          Cause.NO_LEADER,
          Cause.CERTIFICATE);

  /** Matches up to the last parenthesis, so that an error cannot close its own. */
  private static final Pattern ERROR =
      Pattern.compile(
          "(?s) \\(((?:ports \\d{1,5} and \\d{1,5}: |client port \\d{1,5}: )?"
              + "(?:connection refused|rejected by a firewall|no ARP reply"
              + "|(?:connection |DNS lookup )?timed out(?: after [\\d.]{1,5}m?s)?))?.*\\)");

  private ProblemSanitizer() {}

  /** Returns a copy whose culprits have plain names, and whose errors have only our own words. */
  public static Problem limit(Problem problem) {
    WatchReport report = problem.report();
    return new Problem(
        problem.id(),
        problem.length(),
        problem.episodes(),
        report.withFindings(report.findings().stream().map(ProblemSanitizer::limit).toList()),
        problem.loss(),
        problem.incident());
  }

  private static Finding limit(Finding finding) {
    LoadSource culprit = finding.culprit();
    return new Finding(
        finding.member(),
        finding.cause(),
        finding.severity(),
        finding.since(),
        QUOTE_ERRORS.contains(finding.cause())
            ? ERROR.matcher(finding.text()).replaceAll(m -> m.group(1) == null ? "" : " ($1)")
            : finding.text(),
        finding.impact(),
        finding.evidence(),
        finding.advice(),
        finding.latestStall(),
        finding.reason(),
        culprit == null ? null : limit(culprit));
  }

  private static LoadSource limit(LoadSource culprit) {
    Contributor steady = culprit.steady();
    return new LoadSource(
        culprit.kind(),
        culprit.contributors().stream().map(ProblemSanitizer::limit).toList(),
        steady == null ? null : limit(steady),
        culprit.discardedBytes(),
        culprit.skipped());
  }

  private static Contributor limit(Contributor load) {
    return new Contributor(
        load.use(),
        name(load.process()),
        load.pid(),
        name(load.unit()),
        name(load.container()),
        name(load.pod()),
        load.perSecond(),
        load.share(),
        load.since(),
        load.until());
  }

  /** Cuts a name off after its first word. */
  private static @Nullable String name(@Nullable String name) {
    if (name == null) {
      return null;
    }
    Matcher start = NAME.matcher(name).region(0, Math.min(name.length(), NAME_LENGTH));
    String word = start.lookingAt() ? start.group() : "";
    return word.equals(name) ? name : word + "...";
  }
}
