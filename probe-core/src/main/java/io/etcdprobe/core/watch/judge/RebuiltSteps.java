package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.StallPeriod;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.NodeSample;
import io.etcdprobe.core.watch.window.WatchReadings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the steps for a sidecar's findings, whose own steps are not trusted (decision 0078). It
 * runs the rules on the readings behind the report, and takes nothing but the steps from them.
 */
public final class RebuiltSteps {
  /** How old the readings behind an open finding can be. It lingers, and so does its severity. */
  public static final long READINGS_NANOS = 2 * Thresholds.LINGER_NANOS;

  /** The first samples of the threads have no counters to compare, so their reason is general. */
  private static final long WARM_UP_NANOS = 300_000_000;

  /** The part of a stall in which etcd is assumed to have waited. */
  private static final double LOST = 0.5;

  private final WatchReport report;
  private final String local;
  private final NodeSample own;

  /** What the rules have suspected, from the latest readings to the earliest. */
  private final List<Suspicion> suspected = new ArrayList<>();

  private RebuiltSteps(WatchReport report, String local, NodeSample own) {
    this.report = report;
    this.local = local;
    this.own = own;
  }

  /**
   * Returns the report with steps. A stall of the local member gets the sample's reason if the
   * sidecar found none. Its findings lose their culprits, because adding one changes the steps.
   *
   * @param local the name of the member on this node
   * @param readings the sidecar's latest readings, oldest first
   */
  public static WatchReport addTo(
      WatchReport report, String local, List<WatchReadings> readings, NodeSample own) {
    return report.findings().isEmpty() || readings.isEmpty()
        ? report
        : new RebuiltSteps(report, local, own).build(readings);
  }

  /** Returns whether a finding is about a stall that a sample taken now can explain. */
  public static boolean stallsNow(Finding finding, WatchReport report) {
    StallPeriod stall = finding.latestStall();
    return finding.cause().stalls()
        && (stall == null || stall.to().plusNanos(Thresholds.FRESH_NANOS).isAfter(report.time()));
  }

  private WatchReport build(List<WatchReadings> readings) {
    Facts latest = suspect(readings.getLast());
    for (WatchReadings earlier : readings.reversed().subList(1, readings.size())) {
      if (report.findings().stream()
          .allMatch(each -> isOfPeer(each) || withSameText(each).isPresent())) {
        break;
      }
      suspect(earlier);
    }
    List<Finding> explained =
        report.findings().stream().map(each -> withSteps(each, latest.window())).toList();
    return report.withFindings(
        StallReasons.merge(explained, latest.window()).stream()
            .map(each -> each.withAdvice(ImpactJudge.describe(each, latest).advice()))
            .toList());
  }

  /** Only its own node can confirm the limit or the process that a peer has named. */
  private boolean isOfPeer(Finding finding) {
    return !finding.member().equals(local)
        && !finding.member().equals(Finding.CLUSTER)
        && (finding.reason() != null || !finding.contributors().isEmpty());
  }

  private Facts suspect(WatchReadings readings) {
    Facts facts = Facts.of(own.replacePlaces(readings.window()));
    Rules.ALL.stream()
        .flatMap(rule -> rule.suspect(facts).stream())
        .forEach(each -> suspected.add(ImpactJudge.rate(each, facts)));
    return facts;
  }

  /** A rule can give a note the text of a warning that has just ended, but other steps. */
  private Optional<Suspicion> withSameText(Finding finding) {
    boolean note = finding.severity() == Severity.INFO;
    return about(
        finding,
        each -> each.text().equals(finding.text()) && (each.severity() == Severity.INFO) == note);
  }

  /** A measured reason may have changed the cause that a rule gave to a stall. */
  private Optional<Suspicion> source(Finding finding) {
    return withSameText(finding)
        .or(() -> about(finding, each -> each.cause() == finding.cause() && same(each, finding)))
        .or(() -> about(finding, each -> each.cause() == finding.cause()))
        .or(() -> about(finding, each -> finding.reason() != null && each.cause().stalls()));
  }

  /** Returns whether both have the same kinds of evidence, as they do if one rule made them. */
  private static boolean same(Suspicion suspicion, Finding finding) {
    return suspicion.evidence().stream()
        .allMatch(one -> finding.evidence().stream().anyMatch(two -> two.key().equals(one.key())));
  }

  private Optional<Suspicion> about(Finding finding, Predicate<Suspicion> wanted) {
    String member = Step.name(finding.member());
    return suspected.stream()
        .filter(each -> each.member().equals(member))
        .filter(wanted)
        .findFirst();
  }

  private Finding withSteps(Finding reported, ClusterWindow cluster) {
    if (isOfPeer(reported)) {
      return reported.withAdvice(Remedies.usual(reported));
    }
    Finding finding =
        new Finding(
            reported.member(),
            reported.cause(),
            reported.severity(),
            reported.since(),
            reported.text(),
            reported.impact(),
            reported.evidence(),
            source(reported).map(Suspicion::advice).orElseGet(() -> Remedies.usual(reported)),
            reported.latestStall(),
            reported.reason(),
            null);
    MemberWindow member =
        cluster.members().stream()
            .filter(each -> each.name().equals(Step.name(reported.member())))
            .findFirst()
            .orElse(null);
    StallReason reason = reason(reported);
    StallPeriod stall = reported.latestStall();
    if (member == null || (reason == null && stall == null)) {
      return finding;
    }
    // The threads may have shown a reason that does not fit the finding.
    boolean shown =
        stall != null
            && StallReason.of(
                    member.local().waits(),
                    cluster.nanosAt(stall.from()),
                    cluster.nanosAt(stall.to()),
                    LOST)
                != null;
    return reason == null && shown
        ? StallReasons.withHiddenPool(finding, member)
        : StallReasons.explain(finding, reason, member);
  }

  /** Returns the sidecar's reason with a place that we have confirmed, or else our own reason. */
  private @Nullable StallReason reason(Finding finding) {
    StallReason theirs = finding.reason();
    StallReason ours =
        finding.member().equals(local) && stallsNow(finding, report) ? sampled(finding) : null;
    if (theirs == null || (ours != null && theirs.kind() == WaitReason.DISK)) {
      return ours;
    }
    WaitDetail named = theirs.detail();
    Stream<WaitDetail> seen =
        Stream.ofNullable(ours != null && ours.kind() == theirs.kind() ? ours.detail() : null);
    return Stream.concat(seen, own.limits().stream().filter(each -> each.isAt(named)))
        .findFirst()
        .map(at -> new StallReason(theirs.kind(), at, theirs.sampledNanos(), theirs.waitedNanos()))
        .orElse(theirs);
  }

  private @Nullable StallReason sampled(Finding finding) {
    if (own.waits().isEmpty()) {
      return null;
    }
    long from = own.waits().getFirst().fromNanos();
    long to = own.waits().getLast().toNanos();
    return LatestStall.reason(
        finding, own.waits(), own.host(), Math.min(from + WARM_UP_NANOS, to - 1), to, LOST);
  }
}
