package io.etcdprobe.core.attribution.host;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.LoadSource;
import io.etcdprobe.core.finding.WatchReport;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What the search of a machine's processes found, for the findings of its member.
 *
 * @param member the member on that machine
 * @param results at most one result for each cause, as a member has at most one finding of each
 */
public record LoadCulprits(String member, List<Result> results) {

  /** The result of a search that has not run. */
  public static final LoadCulprits NONE = new LoadCulprits("", List.of());

  /**
   * The culprit for one finding.
   *
   * @param baseline whether the usage before the stall is known
   * @param throttle where the main contributor can be limited; null if nowhere
   * @param achieved the part of its load that reached the disk or the CPUs, in the same unit
   */
  public record Result(
      Cause cause,
      LoadSource culprit,
      boolean baseline,
      @Nullable Throttle throttle,
      double achieved) {

    /** Returns a copy that does not claim that the culprit's load is above the usual one. */
    Result withoutBaseline() {
      return new Result(cause, culprit, false, throttle, achieved);
    }

    /** Returns the same result for another finding of the same stall. */
    Result about(Cause other) {
      return new Result(other, culprit, baseline, throttle, achieved);
    }
  }

  public LoadCulprits {
    results = List.copyOf(results);
  }

  /**
   * Returns the culprits for a sidecar's report, where this is our own short search. The sidecar
   * knows the load before the stall, so its result stands unless it could not tell. Only our search
   * says where a process can be limited.
   */
  public LoadCulprits completing(WatchReport sidecar) {
    Map<Cause, Result> all = new LinkedHashMap<>();
    results.forEach(ours -> all.put(ours.cause, ours));
    for (Finding finding : sidecar.findings()) {
      LoadSource theirs = finding.culprit();
      if (theirs != null
          && finding.member().equals(member)
          && theirs.kind() != LoadSource.Kind.NOT_VISIBLE) {
        all.merge(
            finding.cause(),
            new Result(finding.cause(), theirs, false, null, 0),
            LoadCulprits::choose);
      }
    }
    return new LoadCulprits(member, List.copyOf(all.values()));
  }

  private static Result choose(Result ours, Result theirs) {
    if (ours.culprit.contributors().isEmpty() || theirs.culprit.rulesOutLoad()) {
      return theirs;
    }
    if (theirs.culprit.contributors().isEmpty()) {
      return ours;
    }
    Contributor seen = ours.culprit.contributors().getFirst();
    Contributor named = theirs.culprit.contributors().getFirst();
    if (seen.isSameAs(named)) {
      return new Result(ours.cause, theirs.culprit, false, ours.throttle, ours.achieved);
    }
    // A sidecar that cannot see processes names only their cgroup.
    boolean inside =
        named.process() == null
            && Objects.equals(named.unit(), seen.unit())
            && Objects.equals(named.pod(), seen.pod());
    return inside ? ours : theirs;
  }

  /** Returns a copy of the report whose findings name the culprits, with the matching steps. */
  public WatchReport addTo(WatchReport report) {
    List<Finding> all = report.findings();
    return results.isEmpty()
        ? report
        : report.withFindings(
            all.stream()
                .map(each -> each.cause().ofOutage() ? withStepsOfCause(each, all) : addTo(each))
                .toList());
  }

  /** An outage begins with the steps of the stall that causes it, so they change together. */
  private Finding withStepsOfCause(Finding outage, List<Finding> all) {
    List<Step> steps = outage.advice();
    return all.stream()
        .filter(each -> each.member().equals(member) && each.reason() != null)
        .filter(each -> !each.advice().isEmpty())
        .filter(each -> Collections.indexOfSubList(steps, each.advice()) == 0)
        .findFirst()
        .map(stall ->
            outage.withAdvice(
                Step.concat(
                    addTo(stall).advice(), steps.subList(stall.advice().size(), steps.size()))))
        .orElse(outage);
  }

  private Finding addTo(Finding finding) {
    return results.stream()
        .filter(result -> result.cause == finding.cause() && member.equals(finding.member()))
        .findFirst()
        .map(result -> FindingUsers.with(finding, result))
        .orElse(finding);
  }
}
