package io.etcdprobe.core.incident;

import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.RecordedFinding;
import io.etcdprobe.core.watch.history.ReportedFinding;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes each sidecar an observer for a command that runs beside none of them (decision 0096).
 *
 * @param history the records of all sidecars that could be read
 * @param reported the warnings in their latest reports
 */
public record RemoteSidecars(History history, List<ReportedFinding> reported) {

  /** Our name as an observer. Like a sidecar on another node, we see a member from outside. */
  private static final String OUTSIDE = "this machine";

  /**
   * Returns our report with the incidents that the sidecars' observations and ours show.
   *
   * @param own what we have recorded ourselves
   * @param down our findings that are a supervisor's word on why a member is down
   */
  public WatchReport assess(WatchReport report, History own, List<Finding> down) {
    Instant now = report.time();
    History recorded = history.of(report.cluster().id());
    Observations ours = Observations.of(own).with(report.findings(), now);
    Observations theirs = Observations.of(recorded);
    List<Claim> claims = new ArrayList<>();
    ours.claims().forEach(each -> claims.add(observed(each, down)));
    Stream.concat(theirs.claims().stream(), unrecorded(recorded, now))
        .map(each -> updated(each, now, down))
        .forEach(claims::add);
    Observations all = ours.and(theirs);
    return Assessment.of(new Observations(all.periods(), claims, all.voters()), now, true)
        .addTo(report);
  }

  /** A supervisor speaks from its member's node, and we see the members from outside. */
  private static Claim observed(Claim claim, List<Finding> down) {
    Claim.Polled was = Objects.requireNonNull(claim.polled());
    RecordedFinding found = was.finding();
    if (found == null) {
      return claim;
    }
    String observer = down.stream().anyMatch(found.finding()::isSameAs) ? claim.member() : OUTSIDE;
    return Observations.claim(
        new Claim.Polled(was.record(), observer, found, was.ended(), was.open()));
  }

  /** Returns the warnings that no record has as open, because a history is old or unreadable. */
  private Stream<Claim> unrecorded(History recorded, Instant now) {
    List<Finding> open =
        recorded.records().stream()
            .filter(recorded::lasts)
            .flatMap(one -> one.findings().stream().flatMap(each -> one.stillOpen(each).stream()))
            .filter(each -> each.severity() != Severity.INFO)
            .toList();
    return reported.stream()
        .filter(each -> open.stream().noneMatch(each.finding()::isSameAs))
        .map(each ->
            Observations.claim(
                new Claim.Polled(
                    "",
                    each.observer(),
                    RecordedFinding.of(each.finding(), now),
                    false,
                    each.finding())));
  }

  /**
   * Returns a claim as of the latest reports. It is open only while a report has it. It then gets
   * the values of the supervisor or of that report, because a record has a finding at its worst
   * moment.
   */
  private Claim updated(Claim claim, Instant now, List<Finding> down) {
    Claim.Polled was = Objects.requireNonNull(claim.polled());
    RecordedFinding recorded = was.finding();
    if (recorded == null) {
      return claim;
    }
    Optional<Finding> latest =
        claim
            .open()
            .flatMap(
                open -> down.stream().filter(open::isSameAs).findFirst().or(() -> latest(open)));
    Instant to = latest.map(each -> RecordedFinding.of(each, now).to()).orElse(recorded.to());
    return Observations.claim(
        new Claim.Polled(
            was.record(),
            was.observer(),
            new RecordedFinding(
                recorded.finding(), recorded.from(), Collections.max(List.of(recorded.to(), to))),
            was.ended(),
            latest.orElse(null)));
  }

  /** Returns a finding as the member's own node reports it, with the worst severity of all. */
  private Optional<Finding> latest(Finding open) {
    List<ReportedFinding> same =
        reported.stream().filter(each -> each.finding().isSameAs(open)).toList();
    Severity worst =
        Stream.concat(Stream.of(open), same.stream().map(ReportedFinding::finding))
            .map(Finding::severity)
            .max(Ranked.order())
            .orElseThrow();
    return same.stream()
        .max(Comparator.comparing(each -> each.observer().equals(open.member())))
        .map(each -> each.finding().withSeverity(worst));
  }
}
